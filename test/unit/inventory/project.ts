// The files of an inventory in a temporary directory.
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import { loadInventory } from '../../../src/inventory/load.js';
import type { Cluster } from '../../../src/model/cluster.js';

export type Files = Readonly<Record<string, string | Buffer>>;

export class Project {
  readonly dir = realpathSync(mkdtempSync(join(tmpdir(), 'fams-include-')));

  constructor(files: Files) {
    onTestFinished(() => rmSync(this.dir, { recursive: true }));
    this.write(files);
  }

  path(name: string): string {
    return join(this.dir, name);
  }

  write(files: Files): void {
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(this.path(name)), { recursive: true });
      writeFileSync(this.path(name), content);
    }
  }

  async load(name = 'top.yaml'): Promise<Cluster> {
    return (await loadInventory(this.path(name))).cluster;
  }

  async error(name = 'top.yaml'): Promise<AppError> {
    const error = await this.load(name).catch((thrown: unknown) => thrown);
    if (error instanceof AppError) return error;
    throw new Error('the inventory was not rejected with an AppError', { cause: error });
  }

  /** With paths that are relative to the directory. */
  async problems(name = 'top.yaml'): Promise<readonly string[]> {
    const { problems } = await this.error(name);
    return problems.map(({ file, line, path, message }) => `${file}:${line} ${path} ${message}`.replaceAll(`${this.dir}/`, ''));
  }
}
