// The children of a znode as a table. The member sorts and filters them, and sends one page.
import { html, useEffect, useState } from './lib/preact.js';
import { useAnswer } from './api.js';
import { count, moment, size, visible } from './format.js';
import { t } from './language.js';
import { isLock, places } from './lock.js';
import { shortNames } from './names.js';
import { Owner, useClients } from './owner.js';
import { Answer, Table } from './parts.js';
import { link } from './route.js';
import { SortBy } from './sorting.js';
import { childOf } from './tree.js';

const NAME_WIDTH = 44; // characters
const FILTER_FROM = 10; // children

/**
 * @typedef {import('./sorting.js').Sort} Sort
 * @typedef {{name: string, children: number, bytes: number, ephemeral: boolean, modified?: string, ephemeralOwner?: string}} Child
 * @typedef {{total: number, children: Child[], next?: string, order?: string}} Page
 */

/** @param {{path: string, page: Page, isQueue: boolean, sort: Sort, onSort: (sort: Sort) => void}} properties */
function Rows({ path, page: { children }, isQueue, sort, onSort }) {
    const clients = useClients(children.flatMap((child) => child.ephemeralOwner ?? []));
    const labels = shortNames(
        children.map((child) => child.name),
        isQueue ? NAME_WIDTH - 14 : NAME_WIDTH,
    );
    const queue = isQueue ? places(children) : [];
    const rows = children.map((child, index) => ({ ...child, label: labels[index], place: queue[index] }));
    const by = (/** @type {string} */ text, /** @type {string} */ order, falls = true) =>
        html`<${SortBy} text=${text} order=${order} falls=${falls} sort=${sort} onSort=${onSort} />`;
    /** @type {[boolean, unknown, (row: (typeof rows)[number]) => unknown, string?][]} */
    const columns = [
        [
            isLock(children),
            by(t('Lock'), 'sequence', false),
            ({ place }) => place && html`<span class="badge ${place.holds ? 'good' : ''}">${place.text}</span>`,
        ],
        [
            true,
            by(t('Name'), 'name', false),
            ({ name, label }) => html`<a class="path" href=${link('data', { path: childOf(path, name) })}
                title=${visible(name)}><bdi>${visible(label)}</bdi></a>`,
        ],
        [true, by(t('Size'), 'bytes'), (row) => size(row.bytes), 'number'],
        [!isLock(children), by(t('Children'), 'children'), (row) => count(row.children), 'number'],
        [true, by(t('Modified'), 'modified'), (row) => moment(row.modified), 'time'],
        [
            sort.order === 'owner' || children.some((child) => child.ephemeral),
            by(t('Ephemeral owner'), 'owner'),
            ({ ephemeral, ephemeralOwner: session }) =>
                session
                    ? html`<${Owner} path=${path} session=${session} known=${clients.get(session)} />`
                    : ephemeral && t('ephemeral'),
        ],
    ];
    const shown = columns.filter(([isShown]) => isShown).map((column) => column.slice(1));
    return html`<${Table} rows=${rows} none=${t('None.')} columns=${shown} />`;
}

/** @param {{path: string, total: number, version: number}} properties */
export function Children({ path, total, version }) {
    const [asked, setAsked] = useState(
        /** @type {{sort: Sort, filter: string, ends: string[]}} */ ({ sort: {}, filter: '', ends: [] }),
    );
    const { sort, filter, ends } = asked; // `ends` has the `next` of each earlier page
    const answer = useAnswer(
        'children',
        { path, filter, after: ends.at(-1), ...sort },
        { every: 5, isGentle: true, version },
    );
    /** @type {Page | undefined} */
    const page = answer.result;
    const onSort = (/** @type {Sort} */ chosen) => setAsked({ sort: chosen, filter, ends: [] });
    const needsQueue = page && !sort.order && isLock(page.children);
    useEffect(() => void (needsQueue && onSort({ order: 'sequence' })), [needsQueue]);
    const isQueue = page?.order === 'sequence' && !sort.descending && !filter && !ends.length && isLock(page.children);
    const typed = (/** @type {{target: HTMLInputElement}} */ { target }) =>
        setAsked({ sort, filter: target.value, ends: [] });
    const turn = (/** @type {string[]} */ to) => () => setAsked({ ...asked, ends: to });
    return html`
        <div id="children" class="children">
            <div class="row">
                <h3>${t('Children')} <span class="muted">${page && filter ? t('{0} of {1}', count(page.total), count(total)) : count(total)}</span></h3>
                <span class="actions">
                    ${(total >= FILTER_FROM || filter) && html`<input id="filter" type="search" placeholder=${t('Filter by name')} onInput=${typed} />`}
                    ${
                        (ends.length > 0 || page?.next) &&
                        html`
                        <button id="previous" disabled=${!ends.length} onClick=${turn(ends.slice(0, -1))}>${t('Previous')}</button>
                        <button id="next" disabled=${!page?.next} onClick=${turn([...ends, page?.next ?? ''])}>${t('Next')}</button>`
                    }
                </span>
            </div>
            <${Answer} of=${needsQueue ? {} : answer}>${(/** @type {Page} */ result) => html`
                <${Rows} path=${path} page=${result} isQueue=${isQueue} sort=${sort.order ? sort : { order: 'name' }} onSort=${onSort} />`}<//>
        </div>`;
}
