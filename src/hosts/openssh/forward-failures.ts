// Finds in the log of a master why the server refused a forwarded connection. `ssh -W` learns only that it was refused.
import { classifyConnectFailure, ConnectionFailure } from '../ssh/socket-failure.js';

export class ForwardFailures {
  private requested = '';
  private readonly endpointByChannel = new Map<string, string>();
  private readonly failures = new Map<string, ConnectionFailure>();

  read(line: string): void {
    const [, endpoint] = /^debug1: channel_connect_stdio_fwd:? (\S+)$/.exec(line) ?? [];
    if (endpoint !== undefined) this.requested = endpoint;
    const [, opened] = /^debug1: channel (\d+): new .*\[(.*)\]/.exec(line) ?? [];
    if (opened !== undefined) this.endpointByChannel.set(opened, line.includes('[stdio-forward]') ? this.requested : '');
    const [, channel, reason = '', text = reason] = /^channel (\d+): open failed: ([^:]+)(?:: (.+))?/.exec(line) ?? [];
    if (channel !== undefined) this.failures.set(this.endpointByChannel.get(channel) ?? '', classify(reason, text));
  }

  latest(address: string, port: number): ConnectionFailure | undefined {
    return this.failures.get(`${address}:${port}`);
  }
}

function classify(reason: string, text: string): ConnectionFailure {
  if (reason === 'connect failed') return classifyConnectFailure(text);
  return new ConnectionFailure(reason === 'administratively prohibited' ? 'forbidden' : 'client-failed', reason);
}
