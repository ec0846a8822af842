import type { Element } from '../../world/xml';
import { element } from '../../xml/new';

/** Upgrades ACLs from schemas before 2.0. Permissions given directly to a user become a generated role. */
export function upgradeAcls(acls: Element): Element {
  return { ...acls, children: acls.children.flatMap(upgraded) };
}

function upgraded(each: Element): Element[] {
  const { id = '' } = each.attributes;
  if (each.name === 'acl_role') return [{ ...each, children: each.children.map(permission) }];
  if (each.name !== 'acl_user') return [each];
  const roles = each.children.filter(({ name }) => name === 'role_ref');
  if (roles.length > 0)
    return [
      element(
        'acl_target',
        { id },
        roles.map(({ attributes }) => element('role', attributes)),
      ),
    ];
  const own = `auto-${id}`;
  return [
    element('acl_target', { id }, [element('role', { id: own })]),
    element('acl_role', { id: own }, each.children.map(permission)),
  ];
}

function permission(right: Element): Element {
  if (!['read', 'write', 'deny'].includes(right.name)) return right;
  const { id = '', ref, tag, ...others } = right.attributes;
  const attributes: Record<string, string> = { id, kind: right.name, ...others };
  if (ref !== undefined) attributes.reference = ref;
  if (tag !== undefined) attributes['object-type'] = tag;
  return element('acl_permission', attributes);
}
