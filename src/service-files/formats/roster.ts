// Node id lists ("rosters"): each host has a file with the ids of all instances of a component, so that a lost id can be recovered.
import type { NodeIdListReader } from '../../model/component.js';
import { readProperties } from './properties-parser.js';

/** @param key the prefix before the id: `server` in `server.1=192.168.1.1:2888:3888` */
export const createNodeIdListReader = (file: string, key: string): NodeIdListReader => ({
  file,
  read: (text) =>
    new Map(
      [...readProperties(text)].flatMap(([name, value]) => {
        const id = name.startsWith(`${key}.`) ? name.slice(key.length + 1) : '';
        const [, address] = /^(.*?)(?::\d+)+$/.exec(value) ?? [];
        return /^\d+$/.test(id) && address !== undefined ? [[address, Number(id)] as const] : [];
      }),
    ),
});
