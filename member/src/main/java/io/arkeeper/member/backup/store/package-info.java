/** Folders and S3 buckets as places for files that are never changed. */
package io.arkeeper.member.backup.store;
