// What the exit code of `status` means, in a word and in a headline.
import { t } from './language.js';

export function health({ result, error }) {
    const state = (level, label, headline = label) => ({ level, label, headline });
    if (error) return state('unknown', t('No connection'), t('The state is not known'));
    if (!result) return state('unknown', t('Loading…'));
    switch (result.exitCode) {
        case 0:
            return result.members.every((member) => member.ready)
                ? state('good', t('Serving'), t('All is well'))
                : state('warning', t('Degraded'), t('Serving, but not with all members'));
        case 3:
            if (result.leaders) return state('critical', t('Degraded'), t('More than one member leads'));
            return result.canLose > 0
                ? state('critical', t('Degraded'), t('A member has failed to apply a transaction'))
                : state('warning', t('No spare'), t('Serving, but the next loss stops writes'));
        case 4:
            return state('critical', t('No quorum'), t('No quorum: writes have stopped'));
        case 5:
            return state('critical', t('Not running'));
        default:
            return state('unknown', t('Unknown'), t('The state is not known'));
    }
}
