// `node prove-only.mjs DEMANDS lab check …`: the `quorate` command with `--only DEMANDS` appended, for runners that can only be given its first words.
const [demands] = process.argv.splice(2, 1);
process.argv.push('--only', demands);
await import('../../../bin/quorate.mjs');
