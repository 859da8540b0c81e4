import type { EventSink } from '../model/event.js';

/** Reports progress for a phase outside any action. @param doing progress text, such as `Connecting to 3 hosts` */
export async function withProgressMessage<T>(sink: EventSink, doing: string, work: () => Promise<T>): Promise<T> {
  sink({ kind: 'phase-begins', doing });
  try {
    return await work();
  } finally {
    sink({ kind: 'phase-ends', doing });
  }
}
