// The monitor's rounds over given findings, with a receiver that accepts or refuses.
import type { CheckReport } from '../../../src/model/check.js';
import type { HostFacts } from '../../../src/model/facts.js';
import { advance, noticesFor, withAccepted } from '../../../src/features/monitor/model/incidents.js';
import { problemsOf as problemsOfVerification, type Verification } from '../../../src/features/monitor/model/problems.js';
import { observationsOf } from '../../../src/features/monitor/model/round.js';
import { receiverNameOf, type MonitorSettings } from '../../../src/features/monitor/model/settings.js';
import { EMPTY_STATE, stateSchema, type MonitorState, type Notice } from '../../../src/features/monitor/model/state.js';
import { check } from '../../../src/model/checks/check.js';
import { isUrgentImpact } from '../../../src/verify/impact/wording.js';
import { allChecks } from '../../../src/verify/select-checks.js';

export const ROUND_MS = 30_000;
export const SETTINGS: MonitorSettings = {
  receivers: [
    { type: 'slack', urlEnv: 'STEADY' },
    { type: 'ntfy', urlEnv: 'FLAKY' },
  ],
  heartbeatEnv: null,
  everyMs: ROUND_MS,
  waitMs: { critical: 90_000, warning: 900_000 },
  remindMs: 4 * 3_600_000,
  skip: [],
  backup: null,
};

export const report = (id: string, target: string, status: CheckReport['status'], cause?: CheckReport): CheckReport => ({
  id,
  target,
  status,
  value: null,
  message: '',
  fix: `fix ${id}`,
  commands: [],
  tier: target.includes('/app-') ? 'streaming' : 'storage',
  ms: 0,
  ...(cause && { causedBy: cause }),
});

export const brokerDown = (host: string, round: number, cause = report('host.service', `${host}/kafka`, 'warn')): CheckReport[] => [
  cause,
  report('kafka.isr', `orders/${round % 3}`, 'crit', cause),
];

const PLACES = ['a', 'b', 'a/kafka', 'b/kafka', 'a/connect', 'a/app-x'];
const OWN_CHECKS = ['monitor.backup', 'monitor.backup-gap'].map((id) => check({ id, title: '', explain: '', needs: {}, judge: () => [] }));

export const problemsOf = (given: Pick<Verification, 'cluster' | 'reports' | 'facts' | 'command'> & Partial<Verification>) =>
  problemsOfVerification({
    checks: [...allChecks, ...OWN_CHECKS],
    places: PLACES,
    impactOf: (reports) => ({ headline: '', isUrgent: reports.some(({ status }) => status === 'crit') }),
    isUrgentImpact,
    ...given,
  });

export interface Situation {
  readonly places?: readonly string[];
  readonly ignored?: readonly string[];
  /** The monitor reaches no receiver. */
  readonly isCutOff?: boolean;
  readonly reports?: readonly CheckReport[];
  readonly facts?: readonly HostFacts[];
  readonly command?: string;
  readonly isSilenced?: boolean;
  readonly isBlind?: boolean;
}

export class Simulation {
  state: MonitorState = { ...EMPTY_STATE, cluster: 'shop', settings: SETTINGS };
  now = 0;
  readonly inboxes: (Notice & { readonly at: number })[][] = [[], []];
  isFlakyDown = (): boolean => false;

  /** @returns what the steady receiver has got in these rounds */
  run(rounds: number, situationAt: (round: number) => Situation = () => ({})): (Notice & { readonly at: number })[] {
    const start = this.now;
    for (let round = 0; round < rounds; round += 1) this.round(situationAt(round));
    return (this.inboxes[0] ?? []).flatMap((notice) => (notice.at > start ? [{ ...notice, at: notice.at - start }] : []));
  }

  private round(situation: Situation): void {
    const {
      reports = [],
      facts = [],
      places = PLACES,
      ignored = [],
      command,
      isSilenced = false,
      isBlind = false,
      isCutOff = false,
    } = situation;
    const now = (this.now += ROUND_MS);
    const result = {
      ...problemsOf({ cluster: 'shop', reports, facts, places, command: command ?? null }),
      places: [...places],
      ignored: [...ignored],
      unreachable: [],
      version: '',
      cluster: 'shop',
      settings: null,
      isReachable: true,
      isPrimary: false,
      peer: null,
    };
    const checks = isBlind
      ? { results: [], failed: [{ cluster: 'shop', inventory: 'fams.yaml', error: { code: '', message: '', remedy: '' } }] }
      : { results: [result], failed: [], isCutOff };
    const round = { now, elapsedMs: ROUND_MS, durationMs: 5000, isSilenced, ...observationsOf(this.state, checks, [], now) };
    this.state = { ...this.state, ...advance(this.state, round, SETTINGS) };
    for (const [i, name] of SETTINGS.receivers.map(receiverNameOf).entries()) {
      const notices = isSilenced || isCutOff || (i === 1 && this.isFlakyDown()) ? [] : noticesFor(name, this.state, now, SETTINGS.remindMs);
      this.inboxes[i]?.push(...notices.map((notice) => ({ ...notice, at: now })));
      this.state = { ...this.state, incidents: withAccepted(this.state.incidents, name, notices, now) };
    }
    // The monitor may restart after any round.
    this.state = stateSchema.parse(JSON.parse(JSON.stringify(this.state)));
  }
}

export const eventsOf = (notices: readonly Notice[]): readonly string[] => notices.map(({ event }) => event);
