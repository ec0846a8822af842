import { lazyGroup, type Manifest } from '../../kit/family';

/** Programs that send SCSI commands to disks. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...lazyGroup('sg_inq sg_readcap sg_turs scsi_id', async () => (await import('./programs')).programs),
    sg_persist: { load: async () => (await import('./sg-persist')).sgPersist },
    'rescan-scsi-bus.sh': { load: async () => (await import('./rescan-scsi-bus')).rescanScsiBus },
    lsscsi: { load: async () => (await import('./lsscsi')).lsscsi },
  },
};
