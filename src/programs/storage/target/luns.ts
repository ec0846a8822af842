import { plain } from '../../../kernel/plain';
import { isOn } from '../../../servers/lio/settings';
import { firstFree, LioError } from '../../../servers/lio/state';
import { createLun, deleteLun, indexes, mapLun } from '../../../servers/lio/targets';
import type { Lun, PortalGroup } from '../../../world/lio';
import { backstoreFor } from './backstores';
import { type Context, infoCommand, integer, type Node, truth } from './node';
import { prefers } from './preferences';
import { ALUA_GROUP, savedLun } from './saved-form';

/** `3` or `lun3`. */
export const lunNumber = (word: string): number => integer(word.replace(/^lun/i, ''));

export const backstorePaths = ({ lio }: Context): string[] => lio.backstores.map(({ id }) => `/backstores/${id}`);

function lunNode(context: Context, lun: Lun): Node {
  const path = plain(context.lio.backstores).find(({ id }) => id === lun.backstore)?.path;
  return {
    name: `lun${lun.index}`,
    summary: `${lun.backstore}${path ? ` (${path})` : ''} (${ALUA_GROUP})`,
    healthy: true,
    commands: { info: infoCommand(context, () => savedLun(lun)) },
  };
}

export function lunsNode(context: Context, group: PortalGroup): Node {
  const { world, out, preferences } = context;
  return {
    name: 'luns',
    summary: `LUNs: ${group.luns.length}`,
    children: () => plain(group.luns).map((lun) => lunNode(context, lun)),
    commands: {
      create: {
        parameters: 'storage_object [lun] [add_mapped_luns]',
        help: 'Exports a storage object, named by its whole path, and maps it into every ACL.',
        values: { storage_object: () => backstorePaths(context) },
        run({ storage_object = '', lun, add_mapped_luns }) {
          const maps = truth(add_mapped_luns, prefers(preferences, 'auto_add_mapped_luns'));
          const wanted = lun ? lunNumber(lun) : undefined;
          const id = backstoreFor(context, storage_object)?.id;
          if (!id) throw new LioError('storage object or path not valid');
          if (plain(group.luns).some(({ backstore }) => backstore === id))
            throw new LioError(`lun for storage object ${id} already exists`);
          const { index } = createLun(world, group, id, wanted);
          out.info(`Created LUN ${index}.`);
          for (const acl of maps ? group.acls : []) {
            const taken = indexes(acl.luns);
            const free = wanted === undefined || taken.includes(wanted) ? firstFree(taken) : wanted;
            mapLun(world, acl, free, index, isOn(group, 'prod_mode_write_protect'));
            out.info(`Created LUN ${index}->${free} mapping in node ACL ${acl.wwn}`);
          }
          return `lun${index}`;
        },
      },
      delete: {
        parameters: 'lun',
        help: 'Takes a LUN away from all initiators. Its storage object stays.',
        values: { lun: () => indexes(group.luns).map((index) => `lun${index}`) },
        run({ lun = '' }) {
          if (!/^(lun)?\d+$/i.test(lun) || !deleteLun(group, lunNumber(lun))) throw new LioError('Invalid LUN');
          out.info(`Deleted LUN ${lunNumber(lun)}.`);
        },
      },
    },
  };
}
