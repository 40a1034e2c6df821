// The changes of a znode or a subtree, from the backup; deletions that belong together are one entry.
// The open entry has the command that undoes it.
import { html } from './lib/preact.js';
import { useAnswer } from './api.js';
import { Difference } from './content.js';
import { count, moment, quoted, size, spelled, visible } from './format.js';
import { t, word } from './language.js';
import { Answer, Choice, Client, Command, Empty, Form, Notice, Path } from './parts.js';
import { go, link } from './route.js';
import { MomentField, typedMoment } from './when.js';

const LEVELS = { create: 'good', delete: 'critical' };
const CAUSES = { sessionClosed: t('its session was closed'), sessionExpired: t('its session expired'), cleanup: t('empty container or TTL') };

const Detail = ({ change }) => html`
    <div class="detail">
        ${change.undo && html`
            <p>${t('This gives {0} and all below it their state from just before this change. It shows what changes, and asks first.', visible(change.path))}</p>
            <${Command} line=${change.undo} />
            <${FurtherEffects} undo=${change} last=${change.zxid} />`}
        <${Answer} of=${useAnswer('difference', { path: change.path, from: change.before, to: change.zxid, timeline: change.timeline })}>
            ${({ from, to }) => (change.operation === 'setACL'
                ? html`<pre class="content difference"><span class="removed">− ${from.acl}</span><span class="added">+ ${to.acl}</span></pre>`
                : html`<${Difference} before=${from.data} after=${to.data} />`)}
        <//>
    </div>`;

const MAX_NAMED = 5;
const EFFECTS = {
    restored: (znodes) => t('It brings back these znodes ({0}):', znodes),
    removed: (znodes) => t('It takes back later creations, and deletes these znodes ({0}):', znodes),
    reverted: (znodes) => t('It takes back later changes of the data, ACL or mode of these znodes ({0}):', znodes),
    interim: (znodes) => t('It leaves out what was written to these znodes during the deletion; their history shows it ({0}):', znodes),
    ephemeral: (znodes) => t('It leaves out these ephemeral nodes, which only clients can create again ({0}):', znodes),
    blocked: (znodes) => t('It leaves out these znodes, until the ephemeral nodes in their place are gone ({0}):', znodes),
    kept: (znodes) => t('It keeps these later ephemeral nodes and their parents ({0}):', znodes),
};

function deleted({ path, pathDeleted, znodes }) {
    if (znodes === 1) return visible(path);
    return pathDeleted ? t('{0} and the znodes below it ({1})', visible(path), count(znodes - 1)) : t('{0} znodes below {1}', count(znodes), visible(path));
}

const Effect = ({ effect: { kind, znodes, paths } }) => html`
    <li>${EFFECTS[kind](count(znodes))}${paths.slice(0, MAX_NAMED).map((path) => html` <${Path} path=${path} tab="history" />`)}${znodes > MAX_NAMED && ' …'}</li>`;

/** What an undo does besides undoing the change that ends with the zxid `last`. */
const FurtherEffects = ({ undo: { path, timeline, undoAt }, last }) => html`
    <${Answer} of=${useAnswer('effects', { path, timeline, from: undoAt, to: last })}>${({ comparedWith, effects }) => html`
        <ul id="further" class="effects">
            ${effects.map((effect) => html`<${Effect} effect=${effect} />`)}
            ${!comparedWith ? html`<li>${t('What it brings back and takes back could not be read from the backup.')}</li>`
                : effects.length === 0 && html`<li>${t('It takes back no later change.')}</li>`}
        </ul>`}<//>`;

const OtherDeletion = ({ other, timelines }) => html`
    <li>${moment(other.first.at)} · <bdi>${deleted(other)}</bdi>${' '}
        <code>${spelled(`--path ${quoted(other.path)} --at ${other.undoAt}${timelines > 1 ? ` --timeline ${other.timeline}` : ''}`)}</code></li>`;

function Offer({ incident: { offer: { comparedWith, effects, otherDeletions, otherDeletionCount }, mayBeginEarlier }, history }) {
    const others = otherDeletions.filter((_, index) => index < MAX_NAMED - 1 || index === otherDeletions.length - 1);
    return html`
        <ul id="effects" class="effects">
            ${effects.map((effect) => html`<${Effect} effect=${effect} />`)}
            ${!comparedWith ? html`<li>${t('What it brings back and takes back could not be read from the backup.')}</li>`
                : !effects.some(({ kind }) => kind === 'removed' || kind === 'reverted') && html`<li>${t('It takes back no later change.')}</li>`}
            ${history.gaps.length > 0 && html`<li>${t('It also takes back the changes there that are not known.')}</li>`}
            ${mayBeginEarlier && html`<li>${t('It leaves out any deletions before that moment: the log of the backup begins shortly before it.')}</li>`}
            ${others.length > 0 && html`
                <li>${t('It leaves out other deletions ({0}). To undo one, run it with these options:', count(otherDeletionCount))}
                    <ul>${others.map((other) => html`<${OtherDeletion} other=${other} timelines=${history.timelines} />`)}</ul></li>`}
        </ul>`;
}

function Incident({ incident, history, isOpen, href }) {
    const own = incident.changeIndexes.map((index) => history.changes[index]).find(({ path }) => path === history.path);
    return html`
        <li class="critical">
            <div class="summary">
                <a class="time" href=${href} aria-expanded=${isOpen}>${moment(incident.first.at)}</a>
                <span class="badge critical">${word('operation', 'delete')}</span>
                <b class="path"><bdi>${deleted(incident)}</bdi></b>
                ${incident.authors.map(({ client }) => html`<${Client} of=${client} />`)}
                <small class="id">${incident.sessions > 1 && `${t('{0} sessions', count(incident.sessions))} · `}${incident.last.zxid}</small>
            </div>
            ${isOpen && html`
                <div class="detail">
                    <p>${t('This gives {0} its state from just before the deletion. It shows what changes, and asks first.', visible(incident.path))}</p>
                    <${Command} line=${incident.undo} />
                    ${incident.offer ? html`<${Offer} incident=${incident} history=${history} />`
                        : html`<${FurtherEffects} undo=${incident} last=${incident.last.zxid} />`}
                    ${incident.undoPart && html`<p>${t('This brings back only {0}:', visible(history.path))}</p><${Command} line=${incident.undoPart} />`}
                    ${own && html`<${Detail} change=${{ ...own, undo: null }} />`}
                </div>`}
        </li>`;
}

const Change = ({ change, showsPath, isOpen, href }) => html`
    <li class=${LEVELS[change.operation]}>
        <div class="summary">
            <a class="time" href=${href} aria-expanded=${isOpen}>${moment(change.at)}</a>
            <span class="badge ${LEVELS[change.operation] ?? 'accent'}">${word('operation', change.operation)}</span>
            ${showsPath && html`<${Path} path=${change.path} />`}
            ${change.cause && html`<span class="muted">${CAUSES[change.cause]}</span>`}
            <${Client} of=${change.client} />
            <small class="id">${change.bytes != null && `${size(change.bytes)} · `}${change.zxid}</small>
        </div>
        ${isOpen && html`<${Detail} change=${change} />`}
    </li>`;

/** The incident with the offer first, then the newest first. Each has the zxid and the path that a link names it by. */
function entriesOf({ changes, incidents = [] }) {
    const entry = (incident) => ({ incident, zxid: incident.last.zxid, path: incident.path });
    const others = incidents.filter(({ offer }) => !offer);
    const joined = new Set(incidents.flatMap(({ changeIndexes }) => changeIndexes));
    return [
        ...incidents.filter(({ offer }) => offer).map(entry),
        ...changes.flatMap((change, index) => (joined.has(index)
            ? others.filter(({ changeIndexes }) => changeIndexes[0] === index).map(entry)
            : [{ change, zxid: change.zxid, path: change.path }])),
        ...others.filter(({ changeIndexes }) => changeIndexes.length === 0).map(entry),
    ];
}

function Earlier({ history: { changes, incidents = [], omitted, from }, here }) {
    if (omitted === 0) return html`<small id="read">${t('These are the changes since {0}.', moment(from.at))}</small>`;
    const cut = incidents.find((incident) => incident.omitted > 0 && incident.changeIndexes.includes(changes.length - 1));
    return html`
        <div class="row">
            <a href=${here({ to: changes.at(-1).zxid })}>${t('Earlier changes')}</a>
            ${cut && html`<a href=${here({ to: cut.undoAt })}>${t('Changes before the deletion')}</a>`}
        </div>`;
}

const PERIODS = [['1h', t('{0} h', 1)], ['24h', t('{0} h', 24)], ['7d', t('{0} days', 7)], ['all', t('Whole backup')], ['chosen', t('From … to …')]];

export function History({ parameters: { path, below = 'true', zxid, of, from, to, period = from || to ? 'chosen' : '24h' } }) {
    const subtree = below === 'true' ? below : undefined; // by default, because a folder that was emptied has no change of its own
    const state = { path, tab: 'history', below, period, from, to };
    const here = (more) => link('data', { ...state, ...more });
    const recent = /^\d/.test(period) && `${period} ago`;
    const isAsked = period !== 'chosen' || from || to;
    const answer = useAnswer(isAsked && 'history', { path, below: subtree, recent, from, to });
    return html`
        <div class="row">
            <${Choice} chosen=${below} href=${(chosen) => here({ below: chosen })} choices=${[['false', t('This znode')], ['true', t('With all below it')]]} />
            <span id="periods"><${Choice} chosen=${period} href=${(chosen) => here({ period: chosen, from: null, to: null })} choices=${PERIODS} /></span>
        </div>
        ${period === 'chosen' && html`
            <${Form} id="period" class="row period" onSend=${(typed) => go('data', { ...state, from: typedMoment(typed.from), to: typedMoment(typed.to) })}>
                <${MomentField} name="from" label=${t('From')} value=${from} /><${MomentField} name="to" label=${t('To')} value=${to} /><button>${t('Show')}</button>
            <//>`}
        ${isAsked && html`<${Answer} of=${answer}>${(history) => html`
            ${history.gaps.map((gap) => html`<${Notice} level="warning" text=${`${gap.message}.`} />`)}
            ${history.changes.length === 0 && html`<${Empty}>${t('The backup has no change of it in this period.')}<//>`}
            <ol id="changes" class="changes">${entriesOf(history).map((entry, index) => {
                const isOpen = zxid ? entry.zxid === zxid && entry.path === (of ?? path) : index === 0;
                const shared = { key: `${entry.zxid} ${index}`, isOpen, href: here({ zxid: isOpen ? 'none' : entry.zxid, of: entry.path }) };
                return entry.incident ? html`<${Incident} ...${shared} incident=${entry.incident} history=${history} />`
                    : html`<${Change} ...${shared} change=${entry.change} showsPath=${subtree} />`;
            })}</ol>
            <${Earlier} history=${history} here=${here} />`}<//>`}`;
}
