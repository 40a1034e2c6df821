// Requests to the command that serves these pages.
import { useEffect, useState } from './lib/preact.js';
import { t, told } from './language.js';

// The token leaves the address, so that a bookmark or a screenshot does not have it.
const given = new URLSearchParams(location.search).get('token');
if (given) {
    localStorage.setItem('token', given);
    history.replaceState(null, '', '/' + location.hash);
}

/** Parameters as a query, without those that have no value. */
export const query = (parameters = {}) =>
    new URLSearchParams(Object.entries(parameters).filter(([, value]) => ![undefined, null, '', false].includes(value)));

async function* lines(response) {
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
        const complete = (rest + piece.value).split('\n');
        rest = complete.pop();
        yield* complete.map((line) => JSON.parse(line));
    }
}

/** The result of a request. With a `body` it is a change. `hear` gets the lines of progress and the warnings. */
export async function ask(route, parameters, { body, signal, hear } = {}) {
    let failure = new Error(t('The console does not answer. Is `arkeeper console` still running?'));
    try {
        const response = await fetch(`/api/${route}?${query(parameters)}`, {
            method: body ? 'POST' : 'GET',
            headers: { Authorization: `Bearer ${localStorage.getItem('token')}` },
            body: body instanceof Blob ? body : body && JSON.stringify(body),
            signal,
        });
        for await (const line of lines(response)) {
            if ('result' in line) return line.result;
            if ('error' in line) failure = new Error(told(line.error, `exit:${line.exitCode}`));
            else hear?.(line);
        }
    } catch (broken) {
        if (signal?.aborted) throw broken;
    }
    throw failure;
}

/**
 * The state of a request: {result, error, progress, warnings, at}. Without a route nothing is asked.
 * With `every`, it is repeated after that many seconds; a failure then keeps the last result, which is from the time `at`.
 * With `isGentle`, a request that takes long is repeated less often.
 * When `version` changes, it is asked again.
 */
export function useAnswer(route, parameters, { every, isGentle, version } = {}) {
    const key = route && `${route}?${query(parameters)}`;
    const [state, setState] = useState({});
    useEffect(() => {
        if (!route) return undefined;
        const abort = new AbortController();
        const update = (change) => abort.signal.aborted || setState((old) => ({ ...(old.key === key && old), key, ...change }));
        let timer;
        const load = async (isFirst) => {
            const [warnings, start] = [[], performance.now()];
            const hear = (line) => ('warning' in line ? warnings.push(told(line.warning, 'level:warning')) : update(line));
            if (isFirst || !document.hidden) {
                await ask(route, parameters, { signal: abort.signal, hear }).then(
                    (result) => update({ result, warnings, error: undefined, at: new Date() }),
                    (failure) => update({ error: failure.message }));
            }
            if (every && !abort.signal.aborted) timer = setTimeout(load, Math.max(every * 1000, isGentle ? 30 * (performance.now() - start) : 0));
        };
        load(true);
        return () => {
            abort.abort();
            clearTimeout(timer);
        };
    }, [key, version]);
    return state.key === key ? state : {};
}
