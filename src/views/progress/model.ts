// Progress display state: the stages of a run with their timings, each host's current action, and what the run is waiting for.
import type { ActionResult, Stage } from '../../model/plan/action.js';
import type { HostName } from '../../model/cluster.js';
import type { RunEvent } from '../../model/event.js';
import { formatTable } from '../terminal/table.js';

/** Maximum number of hosts listed in the progress display; the rest are only counted. */
const MAX_HOSTS = 6;
/** The status of a service that is starting normally reads like a fault, so it is shown only once the wait is long. */
const STATUS_AFTER_MS = 20_000;

interface StageProgress {
  stage: Stage;
  readonly results: ActionResult[];
  began: number | null;
  ended: number | null;
}

export class ProgressModel {
  private readonly now: () => number;
  private readonly stages: StageProgress[] = [];
  private readonly doing = new Map<HostName, string>();
  /** Stack of nested phases, innermost last. */
  private readonly phases: { readonly doing: string; readonly began: number; detail: string }[] = [];
  private wait: { readonly text: string; readonly detail: string; readonly began: number } | null = null;

  /** @param now monotonic clock in milliseconds */
  constructor(now: () => number) {
    this.now = now;
  }

  apply(event: RunEvent): void {
    switch (event.kind) {
      case 'run-begins':
        this.stages.push(...event.stages.map((stage) => ({ stage, results: [], began: null, ended: null })));
        break;
      case 'stage-begins': {
        const entry = this.progressOf(event.stage);
        // A lazily planned stage has no actions until it begins.
        entry.stage = event.stage;
        entry.began = this.now();
        break;
      }
      case 'stage-ends':
        this.progressOf(event.stage).ended = this.now();
        this.wait = null;
        break;
      case 'action-begins':
        this.doing.set(event.action.host, event.action.summary);
        break;
      case 'action-ends':
        this.stages.find(({ stage }) => stage.actions.some(({ id }) => id === event.action.id))?.results.push(event.result);
        this.doing.delete(event.action.host);
        break;
      case 'bytes':
        this.doing.set(event.host, `${event.what} ${Math.floor((100 * event.sent) / Math.max(1, event.total))} %`);
        break;
      case 'waiting':
        this.wait = { text: event.waitsFor, detail: event.saw, began: this.now() - event.elapsedMs };
        break;
      case 'phase-begins':
        this.phases.push({ doing: event.doing, began: this.now(), detail: '' });
        break;
      case 'phase-detail': {
        const phase = this.phases.at(-1);
        if (phase !== undefined) phase.detail = event.detail;
        break;
      }
      case 'phase-ends':
        this.phases.pop();
        break;
      case 'reached':
      case 'not-reached':
      case 'run-ends':
        this.wait = null;
        break;
      case 'note':
        break;
    }
  }

  /** Whether the run had stages, which stay on the screen afterwards. */
  get hasStages(): boolean {
    return this.stages.length > 0;
  }

  lines(): readonly string[] {
    const stages = this.stages.length === 0 ? [] : formatTable(this.stages.map((entry) => this.row(entry))).split('\n');
    const current = this.stages.findIndex(({ began, ended }) => began !== null && ended === null);
    const below = [...this.hostLines(), ...this.waitLines()];
    return current === -1
      ? [...stages, ...this.phaseLines(), ...below]
      : [...stages.slice(0, current + 1), ...below, ...stages.slice(current + 1), ...this.phaseLines()];
  }

  private row({ stage, results, began, ended }: StageProgress): readonly string[] {
    const total = stage.actions.length;
    if (began === null) return ['', stage.title, ''];
    const steps = `${results.length} of ${total}`;
    if (results.includes('failed')) return ['FAILED', stage.title, steps];
    if (ended === null) return ['now', stage.title, `${total === 0 ? '' : `${steps}, `}${this.elapsedText(began)}`];
    return ['done', stage.title, timeText(ended - began)];
  }

  private hostLines(): readonly string[] {
    const rows = [...this.doing].map(([host, summary]) => [`        ${host}`, summary]);
    const more = rows.length - MAX_HOSTS;
    if (rows.length === 0) return [];
    return [...formatTable(rows.slice(0, MAX_HOSTS)).split('\n'), ...(more > 0 ? [`        and ${more} more hosts`] : [])];
  }

  private phaseLines(): readonly string[] {
    const phase = this.phases.at(-1);
    if (phase === undefined) return [];
    const { doing, began, detail } = phase;
    return [`now   ${doing}  ${this.elapsedText(began)}`, ...(detail === '' ? [] : [`        ${detail}`])];
  }

  private waitLines(): readonly string[] {
    if (this.wait === null) return [];
    const { text, detail, began } = this.wait;
    const status = this.now() - began < STATUS_AFTER_MS ? [] : [`        status: ${detail}`];
    return [`        waiting for ${text}, ${this.elapsedText(began)}`, ...status];
  }

  private elapsedText(began: number): string {
    return timeText(this.now() - began);
  }

  private progressOf(stage: Stage): StageProgress {
    const existing = this.stages.find((entry) => entry.stage.id === stage.id);
    if (existing !== undefined) return existing;
    const entry: StageProgress = { stage, results: [], began: null, ended: null };
    this.stages.push(entry);
    return entry;
  }
}

/** Formats as `8 s` or `2 min 5 s`. */
function timeText(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
