// The action of `hot reset`, and its entry in the history.
import { simpleChange, type ClusterChange } from '../../../model/history.js';
import type { ActionOfKind } from '../../../model/plan/action.js';
import { GUARDED, type EffectsByKind } from '../../../model/plan/effect.js';
import type { ResetMode } from './snapshot-text.js';

declare module '../../../model/plan/action.js' {
  interface ActionFields {
    /** Commits a snapshot without totals while the calculators are stopped. */
    readonly 'hot-list-reset': { readonly mode: ResetMode };
  }
}

export const HOT_LIST_CHANGES = {
  'hot-list-reset': ({ host, mode }: ActionOfKind<'hot-list-reset'>): readonly ClusterChange[] =>
    simpleChange('hot list', mode === 'recount' ? 'reset for a recount' : 'reset to zero', host),
};

export const HOT_LIST_EFFECTS: Pick<EffectsByKind, 'hot-list-reset'> = { 'hot-list-reset': GUARDED };
