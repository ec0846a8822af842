import { optionList } from '../../kit/options';

export function callOf(name: string, version: string) {
  const usage = `Usage: ${name} [--help] [--version] DEVICE\n`;
  return {
    options: optionList('-h, --help', '-V, --version'),
    usage,
    answers: { help: usage, version: `Version string: ${version}\n` },
  };
}
