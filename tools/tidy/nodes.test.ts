import { readFileSync } from 'node:fs';
import { type ESTree, parseSync, Visitor } from 'vite';
import { expect, test } from 'vitest';
import { nodesOf } from './nodes';

test.each(['tools/tidy/record-keys.ts', 'src/pages/student/syllabus/Schedule.tsx'])(
  "%s has the nodes that the parser's own visitor finds, in the same order",
  (path) => {
    const { program } = parseSync(path, readFileSync(path, 'utf8'));
    const types = JSON.stringify(program).match(/(?<="type":")\w+/g) ?? [];
    const describe = ({ type, start }: ESTree.Node) => `${type} ${start}`;

    const visited: string[] = [];
    const note = (node: ESTree.Node) => void visited.push(describe(node));
    new Visitor(Object.fromEntries(types.map((type) => [type, note]))).visit(program);

    expect(nodesOf(program).map(({ node }) => describe(node))).toEqual(visited);
  },
);
