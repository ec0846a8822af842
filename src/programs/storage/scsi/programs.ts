import type { ProgramTable } from '../../../shell/process';
import { scsi_id } from './scsi-id';
import { sg_inq } from './sg-inq';
import { sg_readcap } from './sg-readcap';
import { sg_turs } from './sg-turs';

export const programs: ProgramTable = { scsi_id, sg_inq, sg_readcap, sg_turs };
