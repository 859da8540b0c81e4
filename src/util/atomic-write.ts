// Writes a file under a temporary name, syncs it and renames it, so that neither a reader nor a crash sees it incomplete.
import { randomUUID } from 'node:crypto';
import { open, rename, rm, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { sumOf } from './collections.js';

/** Hidden, and with its own extension, because metrics collectors read every *.prom file. */
export const temporaryPathFor = (path: string): string => join(dirname(path), `.fams-ops-${randomUUID()}.tmp`);

/** Created by its first use, and removed when a method fails. */
export class PartialFile {
  protected readonly temporary: string;
  private readonly mode: number | undefined;
  private handle: FileHandle | undefined;

  /** @param mode applies whatever the umask is; without it, the umask decides */
  constructor(temporary: string, mode?: number) {
    this.temporary = temporary;
    this.mode = mode;
  }

  append(chunks: readonly Buffer[]): Promise<void> {
    return this.attempt(async (handle) => {
      const { bytesWritten } = await handle.writev([...chunks]);
      // writev reports a full disk as a short write.
      if (bytesWritten < sumOf(chunks, ({ length }) => length)) throw new Error('no space left on device');
    });
  }

  /** After this, `commit` cannot fail for lack of space. */
  sync(): Promise<void> {
    return this.attempt((handle) => handle.sync());
  }

  /** @param path on the same file system */
  commit(path: string): Promise<void> {
    return this.attempt(async (handle) => {
      // A umask usually removes only the permissions of others, and some file systems refuse chmod.
      if (this.mode !== undefined && (this.mode & 0o077) !== 0) await handle.chmod(this.mode);
      await handle.sync();
      await handle.close();
      await rename(this.temporary, path);
      this.handle = undefined;
    });
  }

  /** Never rejects. */
  async discard(): Promise<void> {
    const { handle } = this;
    this.handle = undefined;
    if (handle !== undefined) await Promise.allSettled([handle.close(), rm(this.temporary, { force: true })]);
  }

  protected create(): Promise<FileHandle> {
    return open(this.temporary, 'wx', this.mode);
  }

  protected async attempt(use: (handle: FileHandle) => Promise<void>): Promise<void> {
    try {
      await use((this.handle ??= await this.create()));
    } catch (error) {
      await this.discard();
      throw error;
    }
  }
}

/** If it fails, an existing file is unchanged. @param mode see PartialFile */
export async function writeFileAtomically(path: string, content: Buffer | string, mode?: number): Promise<void> {
  const file = new PartialFile(temporaryPathFor(path), mode);
  await file.append([typeof content === 'string' ? Buffer.from(content) : content]);
  await file.commit(path);
}
