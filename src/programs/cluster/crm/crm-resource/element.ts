import { entryOf } from '../../../../kernel/records';
import { EX, ToolError } from '../tool';
import type { Context } from './context';
import { showValue } from './parameters';

/** `--element`: reads, sets or deletes an attribute of the resource's own XML element, such as its description. */
export function editElement({ tool, resource }: Context, command: string): number {
  if (!resource) return EX.usage;
  const name = tool.args.value(command) ?? '';
  if (command === 'get-parameter') {
    const value = entryOf(resource.xml.attributes, name);
    if (value === undefined) tool.report(`Attribute '${name}' not found for '${resource.id}'`);
    else showValue(tool, 'attributes', name, value);
    return EX.ok;
  }
  const attributes = new Map(Object.entries(resource.written.attributes));
  const value = tool.args.value('parameter-value');
  if (command === 'delete-parameter') attributes.delete(name);
  else if (value) attributes.set(name, value);
  else throw new ToolError('You need to supply a value with the -v option', EX.usage);
  const input = { ...resource.written, attributes: Object.fromEntries(attributes) };
  tool.change({ kind: 'replace', section: 'resources', input });
  tool.inform(attributes.has(name) ? `Set attribute: name=${name} value=${value}\n` : `Deleted attribute: ${name}\n`);
  return EX.ok;
}
