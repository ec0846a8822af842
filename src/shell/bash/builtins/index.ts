import type { BuiltinTable } from '../shell';
import { alias } from './alias';
import { bg } from './bg';
import { bind } from './bind';
import { breakBuiltin } from './break';
import { builtin } from './builtin';
import { caller } from './caller';
import { cd } from './cd';
import { command } from './command';
import { compgen } from './compgen';
import { complete } from './complete';
import { compopt } from './compopt';
import { continueBuiltin } from './continue';
import { declareBuiltin } from './declare';
import { dirs } from './dirs';
import { disown } from './disown';
import { echo } from './echo';
import { enable } from './enable';
import { evalBuiltin } from './eval';
import { exec } from './exec';
import { exit } from './exit';
import { exportBuiltin } from './export';
import { falseBuiltin } from './false';
import { fg } from './fg';
import { getopts } from './getopts';
import { hash } from './hash';
import { history } from './history';
import { jobs } from './jobs';
import { kill } from './kill';
import { letBuiltin } from './let';
import { local } from './local';
import { logout } from './logout';
import { mapfile } from './mapfile';
import { popd } from './popd';
import { printf } from './printf';
import { pushd } from './pushd';
import { pwd } from './pwd';
import { read } from './read';
import { readonlyBuiltin } from './readonly';
import { returnFrom } from './return';
import { set } from './set';
import { shift } from './shift';
import { shopt } from './shopt';
import { dot, sourceBuiltin } from './source';
import { suspend } from './suspend';
import { bracket, test } from './test';
import { times } from './times';
import { trap } from './trap';
import { colon, trueBuiltin } from './true';
import { type } from './type';
import { typeset } from './typeset';
import { ulimit } from './ulimit';
import { umask } from './umask';
import { unalias } from './unalias';
import { unset } from './unset';
import { waitBuiltin } from './wait';

/** `compgen -b` prints the builtins in this order. */
export const builtins: BuiltinTable = {
  ':': colon,
  true: trueBuiltin,
  false: falseBuiltin,
  break: breakBuiltin,
  continue: continueBuiltin,
  exit,
  logout,
  return: returnFrom,
  eval: evalBuiltin,
  source: sourceBuiltin,
  '.': dot,
  exec,
  trap,
  command,
  builtin,
  let: letBuiltin,
  declare: declareBuiltin,
  typeset,
  local,
  export: exportBuiltin,
  readonly: readonlyBuiltin,
  unset,
  cd,
  pwd,
  pushd,
  popd,
  dirs,
  help: async (shell, args) => (await import('./help')).help(shell, args),
  type,
  alias,
  unalias,
  hash,
  history,
  times,
  enable,
  caller,
  read,
  mapfile,
  readarray: mapfile,
  jobs,
  fg,
  bg,
  disown,
  kill,
  wait: waitBuiltin,
  suspend,
  set,
  shopt,
  shift,
  getopts,
  umask,
  ulimit,
  bind,
  complete,
  compopt,
  compgen,
  echo,
  printf,
  test,
  '[': bracket,
};
