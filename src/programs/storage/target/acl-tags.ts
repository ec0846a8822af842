/** ACLs with the same tag are one object in targetcli's tree. */
import { plain } from '../../../kernel/plain';
import { LioError } from '../../../servers/lio/state';
import type { Acl, PortalGroup } from '../../../world/lio';
import type { Command, Node } from './node';

export const nameOf = ({ tag, wwn }: Acl): string => tag ?? wwn;

/** The ACLs that an initiator's name or a tag stands for. */
export const aclsNamed = ({ acls }: PortalGroup, name: string | undefined): Acl[] =>
  acls.filter(({ tag, wwn }) => tag === name || wwn === name);

function copySettings(model: Acl, members: readonly Acl[]): void {
  const { attributes, auth, luns } = plain(model);
  for (const acl of members) if (acl.wwn !== model.wwn) Object.assign(acl, structuredClone({ attributes, auth, luns }));
}

/** Makes whatever is done to the node of one ACL hold for all of its tag. */
export function sharedWith(node: Node, model: Acl, members: readonly Acl[]): Node {
  if (members.length < 2) return node;
  const sharing =
    <Parameters extends unknown[], Result>(change: (...given: Parameters) => Result) =>
    (...given: Parameters) => {
      const result = change(...given);
      copySettings(model, members);
      return result;
    };
  const mapped = <T>(table: Readonly<Record<string, T>> = {}, change: (entry: T) => T) =>
    Object.fromEntries(Object.entries(table).map(([name, entry]) => [name, change(entry)]));
  return {
    ...node,
    commands: mapped(node.commands, (command) => ({ ...command, run: sharing(command.run) })),
    groups: mapped(node.groups, (group) => ({ ...group, set: sharing(group.set) })),
  };
}

export function tagCommands(group: PortalGroup): Record<string, Command> {
  const values = { wwn_or_tag: () => [...new Set(group.acls.flatMap((acl) => [acl.wwn, nameOf(acl)]))] };
  return {
    tag: {
      parameters: 'wwn_or_tag new_tag',
      help: 'Gives ACLs a common name. One that joins an existing tag takes over its settings and mapped LUNs.',
      values,
      run({ wwn_or_tag, new_tag = '' }) {
        const joining = aclsNamed(group, wwn_or_tag);
        if (joining.length === 0) throw new LioError(`wwn_or_tag ${wwn_or_tag} not found`);
        if (/^(iqn|naa|eui)\./.test(new_tag)) throw new LioError('Tags may not be valid WWNs');
        const [model] = aclsNamed(group, new_tag);
        if (model) copySettings(model, joining);
        for (const acl of joining) acl.tag = new_tag;
      },
    },
    untag: {
      parameters: 'wwn_or_tag',
      help: 'Takes the tag from an ACL, or from all that have it.',
      values,
      run({ wwn_or_tag }) {
        for (const acl of aclsNamed(group, wwn_or_tag)) delete acl.tag;
      },
    },
  };
}
