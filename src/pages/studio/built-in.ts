import { labs, read } from 'virtual:labs';
import { Catalogue } from '../../lab/catalogue';

/** The built-in labs, which a draft can name in `after`. */
export const builtIn = new Catalogue({ labs, read });

export const findBuiltInLab = (id: string) => builtIn.lab(id);
