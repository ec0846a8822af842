import type { Mistake } from '../../../text/mistake';
import { DISASTER_KINDS, isDisasterKind } from '../disaster-kinds';
import { FIELDS, unknown } from '../mistakes';
import type { PromiseFile } from '../promise-schema';
import { isPromisedFault } from '../promised-faults';
import type { LabFile } from '../schema';
import { CLAIMS } from './promises';
import type { Path } from './source';

type Placed = [Path, Mistake];

/** A disaster finds its own targets, and asks only the customers. */
const OF_CLUSTERS = [...CLAIMS, 'underBoth', 'on'] as const;

const WHO_ORDERS = {
  ko: 'keepsOrders는 고객의 주문으로 판정합니다.',
  en: "keepsOrders is judged by the customers' orders.",
};

function ofDisaster(promise: PromiseFile, path: Path): Placed[] {
  const fields = OF_CLUSTERS.filter((field) => promise[field] !== undefined);
  const kinds = (promise.under ?? []).filter((kind) => !isDisasterKind(kind));

  return [
    ...fields.map((field): Placed => [[...path, field], FIELDS.notWithOrders(field)]),
    ...kinds.map((kind): Placed => [[...path, 'under'], unknown('value', kind, DISASTER_KINDS)]),
  ];
}

function ofOtherPromise({ under = [], chapter }: PromiseFile, path: Path, isStaged: boolean): Placed[] {
  const mistakes = under
    .filter((kind) => !isPromisedFault(kind))
    .map((kind): Placed => [[...path, 'under'], FIELDS.onlyWithOrders(kind)]);

  if (chapter !== undefined) mistakes.push([[...path, 'chapter'], FIELDS.onlyWithOrders('chapter')]);
  if (isStaged) mistakes.push([path, FIELDS.onlyWithOrders('staged')]);
  return mistakes;
}

/** Finds what doesn't fit in promises about customers, and their fields in other promises. */
export function disasterMistakes({ promises = [], staged = false, customers }: LabFile): Placed[] {
  if (staged && promises.length === 0) return [[['staged'], FIELDS.onlyWithOrders('staged')]];

  return promises.flatMap((promise, at): Placed[] => {
    const path = ['promises', at];
    if (!promise.keepsOrders) return ofOtherPromise(promise, path, staged);
    if (customers) return ofDisaster(promise, path);
    return [[[...path, 'keepsOrders'], FIELDS.missing('customers', WHO_ORDERS)]];
  });
}
