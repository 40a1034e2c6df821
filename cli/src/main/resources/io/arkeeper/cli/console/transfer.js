// The dialogs that export a subtree as one file, and import such a file.
import { html, useContext, useState } from './lib/preact.js';
import { ask } from './api.js';
import { fromBase64 } from './bytes.js';
import { Change } from './changes.js';
import { count, moment, size, spelled, visible } from './format.js';
import { t, told } from './language.js';
import { Console, Facts, Notice } from './parts.js';
import { go } from './route.js';

/**
 * @typedef {{znodes: number, ephemerals: number, bytes: number, warnings: string[]}} Exported
 * @typedef {object} Plan
 * @property {string} source
 * @property {string} target
 * @property {string} exportedAt
 * @property {number} znodes
 * @property {number} created
 * @property {number} changed
 * @property {number} unchanged
 * @property {number} kept
 * @property {{sentence: string}[]} changes
 * @property {number} omitted
 * @property {string[]} obstacles
 * @property {string[]} warnings
 * @property {string} fingerprint
 */

/** @param {{level: string, texts: string[]}} properties */
const Notices = ({ level, texts }) =>
    texts.map((text) => html`<${Notice} level=${level} text=${spelled(told(text, `level:${level}`))} />`);

const NAME_BYTES = 200; // file systems allow 255

/** @param {string} text */
function fileName(text) {
    const name = text
        .replace(/\/$/, '')
        .replace(/[^\p{L}\p{M}\p{N}./-]/gu, '_')
        .replaceAll('/', '-');
    return `${name.slice(0, new TextEncoder().encodeInto(name, new Uint8Array(NAME_BYTES)).read)}.jsonl.gz`;
}

/** @param {{znode: {path: string}}} properties */
export function Export({ znode: { path }, ...dialog }) {
    const { name } = useContext(Console);
    const [done, setDone] = useState(/** @type {Exported | undefined} */ (undefined));
    const file = fileName(name + path);
    const send = async () => {
        /** @type {BlobPart[]} */
        const parts = [];
        const hear = (/** @type {{part?: string}} */ { part }) => part && parts.push(fromBase64(part));
        setDone(await ask('export', { path }, { hear })); // a failure saves no part of the file
        const href = URL.createObjectURL(new Blob(parts, { type: 'application/gzip' }));
        Object.assign(document.createElement('a'), { href, download: file }).click();
        setTimeout(() => URL.revokeObjectURL(href), 60_000);
        return false;
    };
    return html`
        <${Change} title=${t('Export {0}', visible(path))} verb=${!done && t('Save as a file')} isDone=${done} send=${send} ...${dialog}>
            ${
                done
                    ? html`
                <p id="exported">${t('{0} has {1} znodes in {2}. Ephemeral nodes that were left out: {3}.', file, count(done.znodes), size(done.bytes), count(done.ephemerals))}</p>
                <${Notices} level="warning" texts=${done.warnings} />`
                    : html`
                <p>${t('The file has this znode and all below it, with data, ACLs and kinds, but no ephemeral nodes. It is not encrypted, so keep it like a password.')}</p>`
            }
        <//>`;
}

/** @param {{plan: Plan}} properties */
function Preview({ plan }) {
    const facts = [
        [t('To create'), count(plan.created)],
        [t('To change'), count(plan.changed)],
        [t('Unchanged'), count(plan.unchanged)],
        [t('Subtrees not in the file, and left alone'), count(plan.kept)],
    ];
    const lines = plan.changes.map(({ sentence }) => spelled(sentence));
    if (plan.omitted > 0) lines.push(t('and {0} more', count(plan.omitted)));
    return html`
        <div id="plan">
            <p>${t('{0}, as exported at {1}, goes to {2}.', visible(plan.source), moment(plan.exportedAt), visible(plan.target))}</p>
            <${Facts} facts=${facts} />
            ${lines.length > 0 && html`<pre class="content listed" tabindex="0">${lines.join('\n')}</pre>`}
            <${Notices} level="critical" texts=${plan.obstacles} /><${Notices} level="warning" texts=${plan.warnings} />
        </div>`;
}

/**
 * The first click shows what would change. The second sends the file again, with the fingerprint of those changes.
 * @param {object} dialog
 */
export function Import(dialog) {
    const { maxFileBytes } = useContext(Console);
    const [plan, setPlan] = useState(/** @type {Plan | undefined} */ (undefined));
    const send = async (/** @type {{file: File, target: string}} */ { file, target }) => {
        if (file.size > maxFileBytes) throw new Error(t('An export file has at most {0}.', size(maxFileBytes)));
        if (!plan) {
            setPlan(await ask('import', { target }, { body: file }));
            return false;
        }
        await ask('import', { target, fingerprint: plan.fingerprint }, { body: file }).finally(() =>
            setPlan(undefined),
        );
        return go('data', { path: plan.target });
    };
    const written = plan ? plan.created + plan.changed : 0;
    return html`
        <${Change} title=${t('Import a file')} verb=${plan ? t('Write these znodes: {0}', count(written)) : t('Show what would change')}
            kind=${plan?.changed ? 'danger' : 'primary'} isReady=${!plan || (written > 0 && plan.obstacles.length === 0)} send=${send} ...${dialog}>
            <div onInput=${() => setPlan(undefined)}>
                <label>${t('Export file')}<input type="file" name="file" required /></label>
                <label>${t('Path')}<input name="target" class="id" placeholder=${t('the one that was exported')} /></label>
            </div>
            ${plan && html`<${Preview} plan=${plan} />`}
        <//>`;
}
