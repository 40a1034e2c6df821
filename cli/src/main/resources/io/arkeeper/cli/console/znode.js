// One znode: its name, its owner, its data, its children and its ACL.
import { html, useState } from './lib/preact.js';
import { asText, fromBase64 } from './bytes.js';
import { Children } from './children.js';
import { Content } from './content.js';
import { count, moment, size, spelled, visible } from './format.js';
import { t } from './language.js';
import { asUrl, decoded, shortNames } from './names.js';
import { SessionFacts } from './owner.js';
import { Choice, Facts, Table } from './parts.js';
import { link } from './route.js';

const CRUMB_WIDTH = 56; // characters
const KINDS = new Map([
    ['persistent', t('persistent')],
    ['ephemeral', t('ephemeral')],
    ['container', t('container')],
]);

/**
 * @typedef {{scheme: string, id: string, permissions: string}} Grant
 * @typedef {object} Details
 * @property {string} path
 * @property {string} data in Base64
 * @property {number} bytes
 * @property {number} version
 * @property {number} children
 * @property {string} created
 * @property {string} modified
 * @property {string} czxid
 * @property {string} mzxid
 * @property {string} [ephemeralOwner]
 * @property {Grant[]} acl
 * @property {number} aclVersion
 * @property {string} kind
 * @property {number} [ttlMillis]
 * @property {boolean} nullData
 */

/** @param {{of: string}} properties */
export function Crumbs({ of }) {
    const names = of.split('/').filter(Boolean);
    const to = (/** @type {number} */ length) => link('data', { path: `/${names.slice(0, length).join('/')}` });
    const crumb = (/** @type {string} */ name, /** @type {number} */ index) =>
        html`${index > 0 && html`<span class="muted">/</span>`}<a href=${to(index + 1)} class=${decoded(name) === name ? '' : 'decoded'}
            title=${visible(name)}><bdi>${visible(shortNames([name], CRUMB_WIDTH)[0])}</bdi></a>`;
    return html`<h1 id="path" class="crumbs"><a href=${to(0)}>/</a>${names.map(crumb)}</h1>`;
}

/** @param {{name: string}} properties the whole of a name that the heading decodes or cuts */
function WholeName({ name }) {
    const [shown, setShown] = useState('decoded');
    const isEncoded = decoded(name) !== name;
    if (!isEncoded && [...name].length <= CRUMB_WIDTH) return null;
    const { base, parameters } = shown === 'decoded' ? asUrl(decoded(name)) : { base: name, parameters: [] };
    const choices = [
        ['decoded', t('Decoded')],
        ['stored', t('As stored')],
    ];
    return html`
        <div id="name">
            <div class="row"><h3>${t('Name')}</h3>${isEncoded && html`<${Choice} choices=${choices} chosen=${shown} onChoose=${setShown} />`}</div>
            <div class="content">${visible(base)}${
                parameters.length > 0 &&
                html`<dl class="parameters">${parameters.map(
                    ([key, value]) => html`<dt>${spelled(key)}</dt><dd><bdi>${spelled(value)}</bdi></dd>`,
                )}</dl>`
            }</div>
        </div>`;
}

/** @param {{znode: Details, version: number, onEdit?: () => void, onEditAcl?: () => void}} properties */
export function Znode({ znode, version, onEdit, onEditAcl }) {
    const facts = [
        [t('Kind'), znode.ttlMillis == null ? KINDS.get(znode.kind) : t('TTL of {0} ms', count(znode.ttlMillis))],
        [t('Size'), size(znode.bytes)],
        [t('Version'), count(znode.version)],
        [t('Created'), znode.czxid === '0x0' ? null : moment(znode.created)],
        [t('Modified'), znode.mzxid === '0x0' ? null : moment(znode.modified)],
        [t('Last zxid'), znode.mzxid],
    ];
    /** @type {[string, (grant: Grant) => unknown, string?][]} */
    const columns = [
        [t('Scheme'), (grant) => grant.scheme],
        [t('Identity'), (grant) => html`<bdi>${visible(grant.id)}</bdi>`],
        [t('Permissions'), (grant) => grant.permissions, 'id'],
    ];
    const none = znode.nullData ? 'null' : t('empty');
    const edit =
        onEdit &&
        (asText(fromBase64(znode.data)) == null
            ? html`<small>${t('Only plain text in UTF-8 can be edited.')}</small>`
            : html`<button id="edit" onClick=${onEdit}>${t('Edit')}</button>`);
    return html`
        <${Facts} facts=${facts} />
        ${znode.ephemeralOwner && html`<${SessionFacts} path=${znode.path} session=${znode.ephemeralOwner} isLinked />`}
        <${WholeName} name=${znode.path.slice(znode.path.lastIndexOf('/') + 1)} />
        <${Content} data=${znode.data} none=${none} actions=${edit} />
        ${znode.children > 0 && html`<${Children} path=${znode.path} total=${znode.children} version=${version} />`}
        <div class="row"><h3>ACL</h3>${
            onEditAcl &&
            html`
            <span class="actions"><button id="edit-acl" onClick=${onEditAcl}>${t('Edit the ACL')}</button></span>`
        }</div>
        <div id="acl"><${Table} rows=${znode.acl} none=${t('None.')} columns=${columns} /></div>`;
}
