// The dashboard notices each edit of an inventory's files, and takes no second load of the same files for one.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { isSameInventory } from '../../../../src/flows/web/inventory.js';
import { loadInventory } from '../../../../src/inventory/load.js';

const FILES = {
  'fams.yaml': "include: ['teams/*.yaml']\ncluster: shop\nkafka: { version: 4.4.0 }\nhosts: [127.0.0.1]\nenvFile: shop.env\n",
  'teams/mail.yaml': 'users: [{ name: mail }]\napplications: [{ name: mailer, type: python, file: mailer.py, user: mail }]\n',
  'shop.env': 'PASSWORD=one\n',
};

it.each([
  ['nothing', {}, true],
  ['a comment', { 'fams.yaml': `${FILES['fams.yaml']}# a remark\n` }, true],
  ['an included file', { 'teams/mail.yaml': 'users: [{ name: post }]\n' }, false],
  ['a new match of a pattern', { 'teams/pay.yaml': 'users: [{ name: pay }]\n' }, false],
  ['a secret', { 'shop.env': 'PASSWORD=two\n' }, false],
])('compares an inventory after a change of %s', async (_, changes, isSame) => {
  const dir = mkdtempSync(join(tmpdir(), 'fams-web-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, 'teams'));
  const loadWith = async (files: Readonly<Record<string, string>>) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
    return (await loadInventory(join(dir, 'fams.yaml'))).cluster;
  };
  expect(isSameInventory(await loadWith(FILES), await loadWith(changes))).toBe(isSame);
});
