// Shows the warnings of a plan, and asks before a change that deletes data or that an outdated inventory or secret may have caused.
import { AppError, refusal } from '../../errors/app-error.js';
import type { Stage } from '../../model/plan/action.js';
import { abridgeWarnings, type Consequence, type PlanWarning } from '../../model/plan/consequence.js';
import type { Run } from '../run.js';
import { commandLineOf } from './next-command.js';
import type { Staleness } from './inventory-record.js';

export interface WarnedPlan {
  readonly stages: readonly Stage[];
  /** Those that belong to no single action. */
  readonly consequences?: readonly Consequence[];
  readonly consequencesIfStale?: readonly Consequence[];
  readonly stale?: Staleness | undefined;
  readonly warnings?: readonly string[];
  readonly confirmation?: string;
}

interface KeyedWarning extends PlanWarning, Pick<Consequence, 'terminalQuestion'> {
  readonly key: string;
}

function keyedWarningsOf({
  stages,
  consequences = [],
  consequencesIfStale = [],
  stale,
  warnings = [],
}: WarnedPlan): readonly KeyedWarning[] {
  const ofActions = stages
    .flatMap(({ actions }) => actions)
    .flatMap(({ id, summary, consequences: own = [] }) => own.map((one) => ({ key: `${id} ${summary}`, ...one })));
  const needsConfirmation = ({ kind }: Consequence): boolean => kind in QUESTIONS && (kind !== 'removes-access' || stale !== undefined);
  const plain = (kind: PlanWarning['kind'], text: string): KeyedWarning => ({ kind, text, key: text, needsConfirmation: false });
  return [
    ...(stale === undefined ? [] : [plain('superseded-inventory', stale.warning)]),
    ...warnings.map((text) => plain('other', text.replace(/^warning: /, ''))),
    ...[...ofActions, ...consequences, ...(stale === undefined ? [] : [...stale.returning, ...consequencesIfStale])].map((one) => ({
      kind: one.kind,
      text: one.text,
      key: `${one.kind} ${one.key ?? one.text}`,
      needsConfirmation: needsConfirmation(one),
      ...(one.terminalQuestion !== undefined && { terminalQuestion: one.terminalQuestion }),
    })),
  ];
}

/** The same text on several hosts' actions counts once. */
const distinct = (warnings: readonly KeyedWarning[]): readonly PlanWarning[] => [
  ...new Map(warnings.map(({ kind, text, needsConfirmation }) => [text, { kind, text, needsConfirmation }])).values(),
];

export const warningsOf = (plan: WarnedPlan): readonly PlanWarning[] => distinct(keyedWarningsOf(plan));

/** Adds to a refusal what the plan would ask about, because the operator may answer it with --allow and --yes at once. */
export function withPendingQuestions(plan: WarnedPlan, refuseIfUnsafe: () => void): void {
  try {
    refuseIfUnsafe();
  } catch (error) {
    const pending = abridgeWarnings(warningsOf(plan).filter(({ needsConfirmation }) => needsConfirmation));
    if (!(error instanceof AppError) || pending.length === 0) throw error;
    throw error.withTodo(...pending.map(({ text }) => `Also check this effect of the plan: ${text}`));
  }
}

export const deletionRefusals = (plan: WarnedPlan): readonly AppError[] =>
  warningsOf(plan).some(({ kind }) => kind === 'deletes-data')
    ? refusal('RISK_REFUSED', "The inventory's retention would delete existing data (risk: data-loss).", {
        todo: [
          'Correct the inventory or update your checkout, then run the same command again.',
          'To accept the loss, add --allow data-loss.',
        ],
      })
    : [];

const QUESTIONS: Readonly<Partial<Record<PlanWarning['kind'], string>>> = {
  'deletes-data': 'deletes existing data',
  'restores-access': 'brings back retired access',
  'splits-keys': 'leaves old values in a compacted topic for good',
  'skips-records': 'may let an application skip unread records',
  'removes-access': 'takes away access that another inventory has granted',
  'replaces-secret': 'replaces a secret with a value from the environment',
  'reverts-application': 'may undo a newer deployment of an application',
};

/** Lasts for one run. A run plans again under the lock and before each late stage, and only what is new then is shown or asked. */
export class Confirmations {
  readonly #shown = new Map<string, KeyedWarning>();
  #isFirstPlan = true;

  get shown(): readonly PlanWarning[] {
    return distinct([...this.#shown.values()]);
  }

  /** @throws AppError QUESTION_UNANSWERED */
  async require(plan: WarnedPlan, run: Run): Promise<void> {
    const { sink, questions } = run.options;
    const isFirstPlan = this.#isFirstPlan;
    this.#isFirstPlan = false;
    const isNew = ({ kind, key, needsConfirmation }: KeyedWarning): boolean => {
      const earlier = this.#shown.get(key);
      return earlier === undefined ? isFirstPlan || kind !== 'other' : needsConfirmation && !earlier.needsConfirmation;
    };
    const fresh = keyedWarningsOf(plan).filter(isNew);
    for (const warning of fresh) this.#shown.set(warning.key, warning);
    for (const { text } of abridgeWarnings(distinct(fresh))) sink({ kind: 'note', text: `warning: ${text}` });

    const effects = new Set(fresh.flatMap(({ kind, needsConfirmation }) => (needsConfirmation ? (QUESTIONS[kind] ?? []) : [])));
    if (questions.interactive) for (const { terminalQuestion } of fresh) if (terminalQuestion !== undefined) effects.add(terminalQuestion);
    const statement = effects.size === 0 ? [] : [`This change ${[...effects].join(' and ')}.`];
    const own = isFirstPlan ? plan.confirmation : undefined;
    if (statement.length === 0 && own === undefined) return;
    const question = [...(own === undefined ? [] : [own]), ...statement.map((text) => `${text} Apply it?`)].join(' ');
    if (await questions.confirm(question)) return;
    const reason = questions.interactive ? [] : [`${commandLineOf(run)} requires confirmation, but the session is not interactive.`];
    const state = run.hasChanged === true ? 'The run stopped before making this change.' : 'Nothing was changed.';
    throw new AppError('QUESTION_UNANSWERED', [...statement, ...reason, state].join(' '), {
      todo: [
        ...(statement.length === 0 ? [] : ['If you do not intend this, correct the inventory, or update your checkout and its secrets.']),
        questions.interactive ? 'To go ahead, run the command again and answer yes.' : 'Pass --yes to skip the confirmation.',
      ],
      warnings: this.shown,
    });
  }
}
