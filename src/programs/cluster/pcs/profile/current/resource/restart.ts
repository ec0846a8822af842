import type { Pcs } from '../../../context';
import { runCrm } from '../../../crm';
import { PcsError } from '../../../errors';
import { error } from '../../../reports';
import { findResource, idOf, isClone, isStonith, multiInstanceParent, typeName } from '../../../resource/find';
import { PcsUsageError } from '../../../router';
import { ALLOWED, badValue, isTime } from '../../../validate';
import { NO_DEVICE } from './kind';

/** `pcs resource restart`, which restarts the clone or bundle when it is given a member. */
export async function restart(pcs: Pcs, args: string[]): Promise<void> {
  const [id, node, ...more] = args;
  if (id === undefined) throw new PcsUsageError('You must specify a resource to restart', null, true);
  if (more.length > 0) throw new PcsUsageError();
  const cib = await pcs.cib();
  const resource = findResource(cib, id);
  const parent = resource && multiInstanceParent(cib, resource);
  if (resource && isStonith(resource)) pcs.report(NO_DEVICE);
  if (parent) {
    pcs.warn(
      `Restarting '${idOf(parent)}' instead...\n(If a resource is a clone or bundle, you must use the clone or bundle instead)`,
    );
  } else if (resource && node !== undefined && !isClone(resource) && resource.name !== 'bundle') {
    pcs.report(
      error(`Can only restart on a specific node for a clone or bundle, '${id}' is a ${typeName(resource.name)}`),
    );
  }
  const timeout = pcs.options.value('--wait');
  if (timeout && !isTime(timeout)) pcs.report(badValue('timeout', timeout, ALLOWED.time));
  pcs.stopOnErrors();
  const argv = ['crm_resource', '--restart', '--resource', parent ? idOf(parent) : id];
  if (node !== undefined) argv.push('--node', node);
  if (timeout) argv.push('--timeout', timeout);
  const result = await runCrm(pcs, argv);
  if (result.status !== 0) {
    const said = [result.stderr, result.stdout].map((text) => text.trim()).filter((text) => text !== '');
    throw new PcsError(`Unable to restart resource '${id}':\n${said.join('\n')}`);
  }
  pcs.note(`${id} successfully restarted`);
}
