// Sets and removes passwords so that no other user loses one. See model/queries/scram-placeholders.ts for the fault in Kafka.
import type { PasswordLogin } from '../../../model/acls.js';
import { mayPrecedeAnchor, SCRAM_ANCHOR } from '../../../model/queries/scram-placeholders.js';
import { isPasswordPrincipal } from '../../../model/queries/users.js';

/** The SCRAM credentials in the cluster metadata. Each call is one request to the active controller. */
export interface ScramStore {
  upsert(login: PasswordLogin): Promise<void>;
  upsertPlaceholders(users: readonly string[]): Promise<void>;
  /** @returns whether the active controller had the credential */
  delete(user: string): Promise<boolean>;
}

/** The anchor comes before the first password, so that a deletion with Kafka's own tools is safe too. */
export async function setPassword(store: ScramStore, login: PasswordLogin): Promise<void> {
  await store.upsertPlaceholders([SCRAM_ANCHOR]);
  await store.upsert(login);
}

export async function removePassword(store: ScramStore, user: string): Promise<void> {
  await store.upsertPlaceholders([SCRAM_ANCHOR]);
  // No password belongs to a certificate or a token, but one that somebody has set under its name must not outlive it.
  if (!isPasswordPrincipal(user)) {
    await store.delete(user);
    return;
  }
  if (mayPrecedeAnchor(user)) return store.upsertPlaceholders([user]);
  if (await store.delete(user)) return;
  // A controller that has lost the credential writes no record, so the brokers would keep theirs.
  await store.upsertPlaceholders([user]);
  await store.delete(user);
}
