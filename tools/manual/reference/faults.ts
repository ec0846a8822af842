import * as z from 'zod/mini';
import { faultSchema } from '../../../src/faults/fault';
import { docOf, readSource, textOf } from '../declarations';
import { alternativesOf, propertiesOf, typeOf } from '../json-schema';
import { code, page, table } from '../markdown';

/** The doc comments of the schema's constants as `NAME`, and of their fields as `NAME.FIELD`. */
function readDocs(): Map<string, string> {
  const source = readSource('src/faults/fault.ts');
  const docs = new Map<string, string>();
  let constant = '';
  source.visit({
    VariableDeclaration(node) {
      constant = node.declarations.map(({ id }) => textOf(source, id)).join();
      docs.set(constant, docOf(source, node));
    },
    Property(node) {
      // A refinement names the same fields again.
      if (docs.has(`${constant}.${textOf(source, node.key)}`)) return;
      const name = textOf(source, node.key);
      docs.set(`${constant}.${name}`, docOf(source, node) || (node.shorthand && docs.get(name)) || '');
    },
  });
  return docs;
}

export function faultsPage(): string {
  const docs = readDocs();
  const sections = alternativesOf(z.toJSONSchema(faultSchema)).flatMap((fault) => {
    const [[, tag] = [], ...fields] = propertiesOf(fault);
    const kind = String(tag?.const);
    const rows = fields.map(([name, schema]) => [
      code(name) + (fault.required?.includes(name) ? ' \\*' : ''),
      typeOf(schema),
      docs.get(`${kind}.${name}`) ?? '',
    ]);
    return [`## ${kind}`, docs.get(kind) ?? '', rows.length > 0 ? table(['field', 'type', 'meaning'], rows) : ''];
  });
  return page('Faults as data', [
    'A fault is a mapping whose `kind` is one of these headings: `{kind: power, machine: node2, action: off}`. Required fields are marked \\*.',
    ...sections,
  ]);
}
