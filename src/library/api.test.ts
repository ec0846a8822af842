import { expect, expectTypeOf, test } from 'vitest';
import type { Fault } from '../faults/fault';
import type { PromisedFault, PromiseFile } from '../lab/format/promise-schema';
import type { Language } from '../text/translated';
import type { ToolSetName } from '../world/tool-set';
import * as library from '.';
import type * as Api from './api';
import source from './api.ts?raw';

const declarations = source.replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, '').replace(/^\s*\n/gm, '');

test("the public types are as pinned: users' code relies on every line, so only add to them", async () => {
  await expect(declarations).toMatchFileSnapshot('pinned-api.txt');
});

test('the library has exactly the classes and methods that it declares', () => {
  const declared = (pattern: RegExp) => declarations.match(pattern)?.sort();
  const methods = Object.getOwnPropertyNames(library.Cluster.prototype).filter((name) => name !== 'constructor');

  expect(Object.keys(library).sort()).toEqual(declared(/(?<=declare class )\w+/g));
  expect(methods.sort()).toEqual(declared(/(?<=^ {2})\w+(?=\()/gm));

  // The compiler checks these.
  expectTypeOf(library.Cluster.create).toExtend<typeof Api.Cluster.create>();
  expectTypeOf<Api.CreateOptions['language']>().toEqualTypeOf<Language | undefined>();
  expectTypeOf<Api.CreateOptions['tools']>().toEqualTypeOf<ToolSetName | undefined>();
  expectTypeOf<Fault>().toExtend<Api.Fault>();
  expectTypeOf<Exclude<Api.Fault, Api.SplitFault>>().toExtend<Fault>();
  expectTypeOf<Api.PromisedFault[]>().toEqualTypeOf<PromisedFault[]>();
  expectTypeOf<Api.PairedFault[]>().toEqualTypeOf<NonNullable<PromiseFile['underBoth']>>();
});
