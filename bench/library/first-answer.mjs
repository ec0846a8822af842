import { Cluster } from 'quorate';

const cluster = await Cluster.create({ world: 'after-practice-trio' });
console.log(await cluster.run('node1', 'pcs status'));
