import { optionList } from '../../kit/options';
import { refuse, tool } from '../../kit/refusal';
import { identity, NOT_SCSI, openDrive, scsiId } from './drive';

function callOf(name: string, version: string) {
  const usage = `Usage: ${name} [--help] [--version] DEVICE\n`;
  return {
    options: optionList('-h, --help', '-V, --version'),
    usage,
    answers: { help: usage, version: `Version string: ${version}\n` },
  };
}

/** TEST UNIT READY. */
export const sg_turs = tool(callOf('sg_turs', '3.48 20210102'), async (process, { operands: [path] }) => {
  if (
    !(await openDrive(
      process,
      path ?? refuse('No DEVICE argument given'),
      (reason) => `main: error opening file: ${path}: ${reason}`,
    ))
  )
    refuse(`test unit ready: pass-through os error: ${NOT_SCSI.text}\n${NOT_SCSI.text}`, NOT_SCSI.status);
});

export const sg_inq = tool(callOf('sg_inq', '2.10 20210328'), async (process, { operands: [path] }) => {
  const opened = await openDrive(
    process,
    path ?? refuse('No DEVICE argument given'),
    (reason) => `sg_inq: error opening file: ${path}: ${reason}\nsg_inq failed: ${reason}`,
  );
  const { drive, unit, device } = opened ?? refuse(`sg_inq failed: ${NOT_SCSI.text}`, NOT_SCSI.status);
  const [vendor, product, revision] = identity(drive);
  const isDisk = device.type !== 'rom';
  await process.stdout.write(`standard INQUIRY:
  PQual=0  ${isDisk ? 'PDT=0  RMB=0' : 'PDT=5  RMB=1'}  LU_CONG=0  hot_pluggable=0  version=${unit ? '0x06  [SPC-4]' : '0x05  [SPC-3]'}
  [AERC=0]  [TrmTsk=0]  NormACA=0  HiSUP=0  Resp_data_format=2
  ${unit ? 'SCCS=1  ACC=0  TPGS=3  3PC=1' : 'SCCS=0  ACC=0  TPGS=0  3PC=0'}  Protect=0  [BQue=0]
  EncServ=0  MultiP=0  [MChngr=0]  [ACKREQQ=0]  Addr16=0
  [RelAdr=0]  WBus16=0  Sync=0  [Linked=0]  [TranDis=0]  CmdQue=1
  [SPI: Clocking=0x0  QAS=0  IUS=0]
    length=96 (0x60)   Peripheral device type: ${isDisk ? 'disk' : 'cd/dvd'}
 Vendor identification: ${vendor}
 Product identification: ${product}
 Product revision level: ${revision}
 Unit serial number: ${drive.serial}
`);
});

/** udev's helper: silent about every drive that it isn't told to trust with `-g`. */
export const scsi_id = tool(
  { options: optionList('-g, --whitelisted', '-u, --replace-whitespace', '-d, --device=DEVICE') },
  async (process, given) => {
    const opened = await openDrive(
      process,
      given.value('device') ?? given.operands[0] ?? refuse('No device specified.'),
      () => refuse(),
    );
    if (!opened || !given.has('whitelisted')) refuse();
    await process.stdout.write(`${scsiId(opened.drive)}\n`);
  },
);
