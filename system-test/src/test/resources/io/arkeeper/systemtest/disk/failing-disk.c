/* The library of FailingDisk. Each line of the file RULES has a fault, the first and the last byte plus one, and a path. */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#define REAL(function) ({ static typeof(&function) next; next ? next : (next = dlsym(RTLD_NEXT, #function)); })

/* Java is built for a C library that still had these. */
int __xstat64(int version, const char *path, struct stat64 *result);
int __lxstat64(int version, const char *path, struct stat64 *result);

enum access { LOOKS, READS, CHANGES, GROWS };

static int is_below(const char *path, const char *top) {
    size_t length = strlen(top);
    return !strncmp(path, top, length) && (path[length] == '/' || !path[length]);
}

/*
 * Returns whether the call fails, and sets errno then. The file is named by its path, or else by its descriptor. A read that
 * reaches unreadable bytes is cut short before them, as the kernel's cache does it. An offset of -1 is the file's position.
 */
static int fails(enum access access, const char *path, int file, off64_t offset, size_t *count) {
    char rules[8192], link[32], target[PATH_MAX] = "", *rest;
    int error = errno;
again:;
    int source = syscall(SYS_openat, AT_FDCWD, RULES, O_RDONLY | O_CLOEXEC);
    if (source >= 0) {
        long length = syscall(SYS_read, source, rules, sizeof rules - 1);
        syscall(SYS_close, source);
        rules[length < 0 ? 0 : length] = 0;
        snprintf(link, sizeof link, "/proc/self/fd/%d", file);
        if (!path) path = readlink(link, target, sizeof target - 1) > 0 ? target : "";
        for (char *line = strtok_r(rules, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
            char fault[16];
            long long from, to;
            int top;
            if (sscanf(line, "%15s %lld %lld %n", fault, &from, &to, &top) != 3 || !is_below(path, line + top)) continue;
            if (!strcmp(fault, "HANG")) {
                usleep(10000);
                goto again;
            }
            if (!strcmp(fault, "FULL") && access == GROWS) return errno = ENOSPC;
            if (!strcmp(fault, "WRITE") && access >= CHANGES) return errno = EIO;
            if (!strcmp(fault, "ALL")) return errno = EIO;
            if (!strcmp(fault, "READ") && access == READS) {
                off64_t at = offset < 0 ? lseek64(file, 0, SEEK_CUR) : offset;
                if (at >= to || at + (off64_t) *count <= from) continue;
                if (at >= from || (fcntl(file, F_GETFL) & O_DIRECT)) return errno = EIO;
                *count = from - at;
            }
        }
    }
    errno = error;
    return 0;
}

#define ON_PATH(access, path, call) return fails(access, path, -1, 0, NULL) ? -1 : call
#define ON_FILE(access, file, call) return fails(access, NULL, file, 0, NULL) ? -1 : call

ssize_t read(int file, void *to, size_t count) {
    return fails(READS, NULL, file, -1, &count) ? -1 : REAL(read)(file, to, count);
}

ssize_t pread64(int file, void *to, size_t count, off64_t at) {
    return fails(READS, NULL, file, at, &count) ? -1 : REAL(pread64)(file, to, count, at);
}

ssize_t sendfile64(int to, int from, off64_t *at, size_t count) {
    if (fails(READS, NULL, from, at ? *at : -1, &count)) return -1;
    ON_FILE(GROWS, to, REAL(sendfile64)(to, from, at, count));
}

ssize_t copy_file_range(int from, off64_t *at, int to, off64_t *to_at, size_t count, unsigned flags) {
    if (fails(READS, NULL, from, at ? *at : -1, &count)) return -1;
    ON_FILE(GROWS, to, REAL(copy_file_range)(from, at, to, to_at, count, flags));
}

int open64(const char *path, int flags, ...) {
    va_list more;
    va_start(more, flags);
    mode_t mode = va_arg(more, mode_t);
    va_end(more);
    ON_PATH(flags & (O_CREAT | O_TRUNC) && access(path, F_OK) ? CHANGES : LOOKS, path, REAL(open64)(path, flags, mode));
}

ssize_t write(int file, const void *from, size_t count) { ON_FILE(GROWS, file, REAL(write)(file, from, count)); }
ssize_t writev(int file, const struct iovec *from, int count) { ON_FILE(GROWS, file, REAL(writev)(file, from, count)); }
ssize_t pwrite64(int file, const void *from, size_t count, off64_t at) { ON_FILE(GROWS, file, REAL(pwrite64)(file, from, count, at)); }
int ftruncate64(int file, off64_t size) { ON_FILE(CHANGES, file, REAL(ftruncate64)(file, size)); }
int fsync(int file) { ON_FILE(CHANGES, file, REAL(fsync)(file)); }
int fdatasync(int file) { ON_FILE(CHANGES, file, REAL(fdatasync)(file)); }
int mkdir(const char *path, mode_t mode) { ON_PATH(access(path, F_OK) ? GROWS : LOOKS, path, REAL(mkdir)(path, mode)); }
int rename(const char *from, const char *to) { ON_PATH(CHANGES, to, REAL(rename)(from, to)); }
int unlink(const char *path) { ON_PATH(CHANGES, path, REAL(unlink)(path)); }
int remove(const char *path) { ON_PATH(CHANGES, path, REAL(remove)(path)); }
int access(const char *path, int mode) { ON_PATH(LOOKS, path, REAL(access)(path, mode)); }
int statvfs64(const char *path, struct statvfs64 *result) { ON_PATH(LOOKS, path, REAL(statvfs64)(path, result)); }
int __xstat64(int version, const char *path, struct stat64 *result) { ON_PATH(LOOKS, path, stat64(path, result)); }
int __lxstat64(int version, const char *path, struct stat64 *result) { ON_PATH(LOOKS, path, lstat64(path, result)); }

int statx(int folder, const char *path, int flags, unsigned mask, struct statx *result) {
    return fails(LOOKS, *path ? path : NULL, folder, 0, NULL) ? -1 : REAL(statx)(folder, path, flags, mask, result);
}

DIR *opendir(const char *path) { return fails(LOOKS, path, -1, 0, NULL) ? NULL : REAL(opendir)(path); }
