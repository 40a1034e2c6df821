// Whether all is well: one sentence, the members, the findings of `doctor`, and the last hour.
import { html } from './lib/preact.js';
import { useAnswer } from './api.js';
import { Chart, Requests } from './chart.js';
import { count, rate } from './format.js';
import { health } from './health.js';
import { language, t, word } from './language.js';
import { Answer, Card, Facts, Sentence } from './parts.js';

const SIGNS = { good: '✓', warning: '!', critical: '✕', unknown: '?' };

function Verdict({ status, findings }) {
    let { level, headline } = health(status);
    const worst = findings.result?.findings[0]?.severity;
    if (level === 'good' && (worst === 'critical' || worst === 'warning')) [level, headline] = [worst, t('Serving, but something needs attention')];
    if (level === 'good' && (findings.error || !findings.result)) headline = t('Serving');
    const now = status.result;
    const sentence = language !== 'en' && now?.leader && !now.leaders
        ? t('{0} leads; {1} of {2} voters serve, and {3} may fail.', now.leader, now.serving, now.voters, now.canLose)
        : now?.sentence;
    return html`
        <section id="verdict" class="verdict ${level}" aria-live="polite">
            <span class="sign" aria-hidden="true">${SIGNS[level]}</span>
            <div><h1>${headline}</h1>${sentence && !status.error && html`<p><${Sentence} text=${sentence} /></p>`}</div>
        </section>`;
}

const Member = ({ of: member, leads }) => html`
    <li class="member ${member.ready ? 'good' : 'critical'} ${leads ? 'leader' : ''}">
        <header>
            <b>${member.name}</b>
            <span class="badge ${leads ? 'accent' : member.ready ? '' : 'critical'}">${member.ready ? word('role', member.role) : t('not ready')}</span>
        </header>
        <small>${member.node ? t('on {0}', member.node) : member.address}</small>
        ${member.ready
            ? html`<${Facts} facts=${[
                [t('Clients'), count(member.connections)],
                leads ? [t('Epoch'), count(member.epoch)] : [t('Lag'), count(member.lag)],
                [t('Volume'), member.diskUsedPercent == null ? null : `${member.diskUsedPercent} %`],
                [t('Heap for znodes'), member.treeUsedPercent == null ? null : `${member.treeUsedPercent} %`],
                [t('Restarts'), count(member.restarts)]]} />`
            : html`<p class="reason">${member.reason}</p>`}
    </li>`;

/** Transactions behind the leader. Zxids of different epochs cannot be compared. */
const lag = (member, leader) => member.lag ?? (member.zxid && member.epoch === leader?.epoch && leader.zxid
    ? Math.max(0, Number(BigInt(leader.zxid) - BigInt(member.zxid))) : undefined);

function Members({ status }) {
    const leader = status.members.find((member) => member.name === status.leader);
    const others = status.members.filter((member) => member !== leader);
    return html`
        <div id="members" class="members ${others.length === 0 ? 'alone' : ''}">
            <ul class="first">${leader ? html`<${Member} of=${leader} leads />` : html`<li class="member vacant">${t('No leader')}</li>`}</ul>
            <ul class="others">${others.map((member) => html`<${Member} key=${member.name} of=${{ ...member, lag: lag(member, leader) }} />`)}</ul>
        </div>`;
}

/** The translation is that of its code, so the English sentence follows with its names and numbers. */
const Finding = ({ of: finding }) => html`
    <li class=${finding.severity}>
        <span class="badge ${finding.severity}">${word('severity', finding.severity)}</span> <span class="muted">${word('finding', finding.code)}</span>
        ${language !== 'en' && html`
            <p>${finding.pod && `${finding.pod}：`}<${Sentence} text=${word('meaning', finding.code)} /></p>
            <p class="advice">→ <${Sentence} text=${word('advice', finding.code)} /></p>`}
        <div lang="en" class=${language === 'en' ? '' : 'original'}>
            <p><${Sentence} text=${finding.sentence} /></p>
            <p class="advice">→ <${Sentence} text=${finding.advice} /></p>
        </div>
    </li>`;

export function Overview({ status }) {
    const findings = useAnswer('findings', {}, { every: 15, version: status.result?.sentence });
    const series = useAnswer('series', {}, { every: 10 });
    const small = (title, values, format) => html`
        <${Card} title=${title} actions=${html`<b class="latest">${format(values.at(-1))}</b>`}>
            <${Chart} series=${series.result} lines=${[{ label: title, values, format }]} height=${104} />
        <//>`;
    return html`
        <${Verdict} status=${status} findings=${findings} />
        <div class="columns ${status.error ? 'stale' : ''}">
            <${Card} title=${t('Members')}>${status.result && html`<${Members} status=${status.result} />`}<//>
            <${Card} id="findings" title=${t('Findings')} hint="arkeeper doctor">
                <${Answer} of=${status.error ? { result: findings.result } : findings}>${({ findings: all }) => (all.length === 0
                    ? html`<p class="empty fine">${t('No problem was found.')}</p>`
                    : html`<ul class="findings">${all.map((finding) => html`<${Finding} of=${finding} />`)}</ul>`)}<//>
            <//>
        </div>
        <${Requests} series=${status.error ? { result: series.result } : series} />
        ${series.result?.times.length > 0 && html`
            <div class="tiles">
                ${small(t('Latency'), series.result.latencyMs, (millis) => `${rate(millis)} ms`)}
                ${small(t('Connections'), series.result.connections, rate)}
                ${small(t('Znodes'), series.result.znodes, rate)}
                ${small(t('Watches'), series.result.watches, rate)}
            </div>`}`;
}
