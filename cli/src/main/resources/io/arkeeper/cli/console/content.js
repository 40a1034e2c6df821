// Shows the data of a znode, and how two versions of them differ.
import { html, useMemo, useState } from './lib/preact.js';
import { asHex, asJson } from './bytes.js';
import { size, spelled } from './format.js';
import { t } from './language.js';
import { Choice, Empty, Notice } from './parts.js';
import { ENCODINGS, MOST_UNPACKED, unescaped, useEncoding, useReadable } from './readable.js';

const MOST_COLOURED = 20_000; // tokens
const MOST_COMPARED = 4_000_000; // pairs of lines
const CONTEXT = 3; // lines around a change

function Shown({ kind, readable: { stored, bytes, text }, json }) {
    const token = (each) => spelled(each.kind ? unescaped(each.text) : each.text);
    const views = {
        json: () => (json.length > MOST_COLOURED ? json.map(token).join('') : json.map((each) => html`<span class=${each.kind}>${token(each)}</span>`)),
        text: () => spelled(text),
        unpacked: () => asHex(bytes),
        hex: () => asHex(stored),
    };
    return html`<pre id="content" class="content ${kind}" tabindex="0">${useMemo(views[kind], [kind, stored])}</pre>`;
}

const EncodingChoice = ({ encoding, choose }) => html`
    <select class="encoding" aria-label=${t('Encoding')} value=${encoding} onChange=${(event) => choose(event.target.value)}>
        <option value="utf-8">${t('Not UTF-8: choose an encoding')}</option>
        ${ENCODINGS.map(([value, name]) => html`<option value=${value}>${name}</option>`)}
    </select>`;

/** `none` stands for data without a byte. */
export function Content({ data, none, actions }) {
    const [wanted, setWanted] = useState();
    const choice = useEncoding();
    const readable = useReadable(data, choice.encoding);
    const { text, packing, needsEncoding, isCut, isDamaged, bytes } = readable ?? {};
    const json = useMemo(() => text && asJson(text), [text]);
    const choices = [json && ['json', 'JSON'], text != null ? ['text', t('Text')] : packing && ['unpacked', t('Unpacked')], ['hex', t('Stored bytes')]].filter(Boolean);
    const [shown] = choices.find(([kind]) => kind === wanted) ?? choices[0];
    return html`
        <div class="row">
            <h3>${t('Data')}</h3>
            ${!data ? html`<span id="no-data" class="muted">${none}</span>` : readable && html`<${Choice} choices=${choices} chosen=${shown} onChoose=${setWanted} />`}
            ${packing && html`<span class="badge accent">${isCut ? packing : t('{0}, {1} unpacked', packing, size(bytes.length))}</span>`}
            ${needsEncoding && html`<${EncodingChoice} ...${choice} />`}
            <span class="actions">${actions}</span>
        </div>
        ${isCut && html`<${Notice} level="warning" text=${t('Only the first {0} are unpacked, shown and searched.', size(MOST_UNPACKED))} />`}
        ${isDamaged && html`<${Notice} level="warning" text=${t('These data begin like gzip, but they cannot be unpacked.')} />`}
        ${data && readable && html`<${Shown} kind=${shown} readable=${readable} json=${json} />`}`;
}

/** [sign, line] for each line, by the longest common subsequence. */
function compare(before, after) {
    let [start, end] = [0, 0];
    while (start < Math.min(before.length, after.length) && before[start] === after[start]) start++;
    while (start + end < Math.min(before.length, after.length) && before.at(-1 - end) === after.at(-1 - end)) end++;
    const [old, now] = [before, after].map((all) => all.slice(start, all.length - end));
    const isSmall = old.length * now.length <= MOST_COMPARED;
    const common = isSmall ? Array.from({ length: old.length + 1 }, () => new Uint16Array(now.length + 1)) : [];
    for (let i = old.length - 1; isSmall && i >= 0; i--) {
        for (let j = now.length - 1; j >= 0; j--) {
            common[i][j] = old[i] === now[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
        }
    }
    const lines = before.slice(0, start).map((line) => [' ', line]);
    for (let [i, j] = [0, 0]; i < old.length || j < now.length;) {
        if (isSmall && old[i] === now[j]) lines.push([' ', old[i++]]), j++;
        else if (i < old.length && (!isSmall || j === now.length || common[i + 1][j] >= common[i][j + 1])) lines.push(['−', old[i++]]);
        else lines.push(['+', now[j++]]);
    }
    return lines.concat(before.slice(before.length - end).map((line) => [' ', line]));
}

/** Both sides as lines of one kind: JSON with indents, text, or hex; the first that does not hide the change. */
function comparable(sides) {
    const texts = sides.map(({ text, isCut }) => (isCut ? undefined : text));
    if (texts.includes(undefined) || texts[0] === texts[1]) return sides.map(({ stored }) => asHex(stored));
    const indented = texts.map((text) => (text === '' ? '' : asJson(text)?.map((token) => token.text).join('')));
    return (indented.includes(undefined) || indented[0] === indented[1] ? texts.map((text) => text.replaceAll('\r', '\\r')) : indented).map(spelled);
}

/** Both are Base64; undefined stands for a znode that does not exist. */
export function Difference({ before, after }) {
    const choice = useEncoding();
    const sides = [useReadable(before, choice.encoding), useReadable(after, choice.encoding)];
    const lines = useMemo(() => sides.every(Boolean) && compare(...comparable(sides).map((text) => (text ? text.split('\n') : []))), sides);
    if (!lines) return null;
    const isNear = lines.map((_, index) => lines.slice(Math.max(0, index - CONTEXT), index + CONTEXT + 1).some(([sign]) => sign !== ' '));
    if (!isNear.includes(true)) return html`<${Empty}>${before || after ? t('The data are the same.') : t('It has no data.')}<//>`;
    return html`
        ${sides.some((side) => side.needsEncoding) && html`<div class="row"><${EncodingChoice} ...${choice} /></div>`}
        <pre class="content difference" tabindex="0">${lines.map(([sign, line], index) => (isNear[index]
        ? html`<span class=${{ '+': 'added', '−': 'removed' }[sign]}>${sign} ${line}</span>`
        : (index === 0 || isNear[index - 1]) && html`<span class="muted">  …</span>`))}</pre>`;
}
