// Follows the forwarded connections in the log of a master. Only the log says whether the server has connected, and why not.
import { classifyConnectFailure, ConnectionFailure } from '../ssh/socket-failure.js';

/** Gets null once the connection is open. */
type OutcomeListener = (failure: ConnectionFailure | null) => void;

/** ssh logs at most 100 characters of a host name. */
const endpointOf = (address: string, port: number | string): string => `${address.slice(0, 100)}:${port}`;

export class ForwardLog {
  /** By endpoint, in the order in which the master accepts their connections. */
  private readonly waiting = new Map<string, Set<OutcomeListener>>();
  private readonly opening = new Map<string, OutcomeListener>();
  /** The listener for the next channel that the master creates. */
  private accepted: OutcomeListener | undefined;
  private readonly stdioOutcomes = new Map<string, ConnectionFailure | null>();

  /** Call this when connecting to a forwarded socket. @returns the function to call if that connection fails */
  expect(address: string, port: number, listener: OutcomeListener): () => void {
    const queue = this.waiting.get(endpointOf(address, port)) ?? new Set();
    this.waiting.set(endpointOf(address, port), queue.add(listener));
    return () => void queue.delete(listener);
  }

  /** Why the latest `ssh -W` to this endpoint has failed, if it has. */
  stdioFailureOf(address: string, port: number): ConnectionFailure | undefined {
    return this.stdioOutcomes.get(`${address}:${port}`) ?? undefined;
  }

  read(line: string): void {
    const [, address, port = ''] = /^debug1: Connection to port \S+ forwarding to (\S+) port (\d+) requested/.exec(line) ?? [];
    if (address !== undefined) this.accepted = this.takeNext(endpointOf(address, port));
    const [, stdio] = /^debug1: channel_connect_stdio_fwd:? (\S+)$/.exec(line) ?? [];
    if (stdio !== undefined) this.accepted = (failure) => this.stdioOutcomes.set(stdio, failure);
    const [, channel = '', event, detail = ''] = /^(?:debug\d: )?channel (\d+): (new|open confirm|open failed):? (.*)/.exec(line) ?? [];
    if (event === 'new') {
      if (this.accepted !== undefined) this.opening.set(channel, this.accepted);
      this.accepted = undefined;
    } else if (event !== undefined) {
      this.opening.get(channel)?.(event === 'open confirm' ? null : classify(detail));
      this.opening.delete(channel);
    }
  }

  failAll(failure: ConnectionFailure): void {
    for (const listeners of [...this.waiting.values(), this.opening.values()]) for (const listener of listeners) listener(failure);
  }

  private takeNext(endpoint: string): OutcomeListener | undefined {
    const queue = this.waiting.get(endpoint) ?? new Set();
    const [first] = queue;
    if (first !== undefined) queue.delete(first);
    return first;
  }
}

function classify(detail: string): ConnectionFailure {
  const [reason = '', text = reason] = detail.split(': ');
  if (reason === 'connect failed') return classifyConnectFailure(text);
  return new ConnectionFailure(reason === 'administratively prohibited' ? 'forbidden' : 'client-failed', reason);
}
