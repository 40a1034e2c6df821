// A field for a moment, in the browser's time zone.
import { html } from './lib/preact.js';
import { zone } from './format.js';

/**
 * What the field holds, as a moment that the command takes.
 * @param {string | undefined} typed
 */
export const typedMoment = (typed) => (typed ? new Date(typed).toISOString() : undefined);

/** @param {{name: string, label: string, value?: string, required?: boolean}} properties */
export function MomentField({ name, label, value = '', required }) {
    const time = new Date(/^\d{4}-/.test(value) ? value : NaN); // a link can have a zxid
    const local = isNaN(+time) ? '' : new Date(+time - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
    return html`
        <label class="when">${label}
            <input key=${value} type="datetime-local" step="1" max="9999-12-31T23:59:59" name=${name} required=${required} defaultValue=${local} />
            <small>${zone(local ? time : Date.now())}</small>
        </label>`;
}
