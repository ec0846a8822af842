import { notSimulated } from '../../../kernel/support';
import { buildOf } from '../../../pacemaker/release/build';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { defineTool, EX, ToolError } from './tool';

/** `pacemakerd` typed as a command. The daemon itself runs as pacemaker.service only. */
export const pacemakerd = defineTool({
  name: 'pacemakerd',
  purpose: "Starts and watches Pacemaker's daemons.",
  helpGroups: 'output',
  options: optionList(
    '-F, --features  Show the version and the features of this build',
    unsimulated('--output-as=FORMAT', '--output-to=DEST', '--text-fancy'),
    harmless('-f, --foreground', '-p, --pid-file=FILE'),
    unsimulated('-S, --shutdown  systemctl stop pacemaker', '-s, --standby  pcs node standby'),
  ),
  run(tool) {
    if (!tool.args.has('features'))
      throw new ToolError(notSimulated('starting the daemon by hand', 'systemctl start pacemaker'), EX.error);
    const { world, machine } = tool.process;
    const { version, build, features } = buildOf(world, machine);
    tool.print(`Pacemaker ${version} (Build: ${build})\n Supporting v${tool.release.featureSet}: ${features}\n`);
    return EX.ok;
  },
});
