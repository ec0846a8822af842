import type { HttpResponse } from '../../../network/http';
import { connect } from '../../../network/reach';
import { resolveHost } from '../../../network/resolve';
import type { Process } from '../../../shell/process';

/** Whether a program gets through to a web site outside the lab. */
export function reachesSite({ world, machineName }: Process, host: string): boolean {
  return resolveHost(world, machineName, host).some(
    (address) => connect(world, machineName, address, 443, 'tcp').kind === 'connected',
  );
}

/** A packed image, as the hypervisor's tools read it: qcow2, what is installed, bytes of the disk. */
const CLOUD_IMAGE = `QFI\u00fb\ncentosstream-9-cloud\n${10 * 2 ** 30}\n\n`;

/** The world outside serves one page for all, CentOS its cloud image, and WordPress its archive. */
export async function outsidePage({
  host,
  path,
}: {
  readonly host: string;
  readonly path: string;
}): Promise<HttpResponse> {
  if (host.endsWith('wordpress.org')) return (await import('../../services/php/download')).wordpressDownload(path);
  const isImage = host === 'cloud.centos.org' && /GenericCloud-9-.*\.qcow2$/.test(path);
  const body = isImage ? CLOUD_IMAGE : `<html><body>${host}</body></html>\n`;
  return {
    status: 200,
    reason: 'OK',
    headers: {
      'Content-Type': isImage ? 'application/octet-stream' : 'text/html',
      'Content-Length': String(body.length),
    },
    body,
  };
}
