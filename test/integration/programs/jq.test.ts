import { beforeAll, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

let simulation: Simulation;

beforeAll(async () => {
  simulation = new Simulation(await startWorld('bare', 1));
  await simulation.command('node1', 'dnf install -y jq');
}, 60_000);

// Programs, and what jq 1.6 printed for them.
test.each([
  ['[true,false] | [all, any, all(.[]; .), any(.[]; .), all(not), any(not)]', '[false,true,false,true,false,true]'],
  [
    '[all(1,2; . > 0), all(1,2; . > 1), all(empty; false), any(empty; true), any(1,2; . > 2)]',
    '[true,false,true,false,false]',
  ],
  [
    '[3,1,2,1] | [sort, unique, min, max, add, first, last, nth(1), sort_by(-.), group_by(. % 2), unique_by(. % 2), min_by(. % 2), max_by(. % 2)]',
    '[[1,1,2,3],[1,2,3],1,3,7,3,1,1,[3,2,1,1],[[2],[3,1,1]],[2,3],2,1]',
  ],
  ['[] | [min, max, add, sort, transpose, [combinations], join(",")]', '[null,null,null,[],[],[[]],""]'],
  [
    '[1,null,"a",[],{},true] | [[.[] | arrays], [.[] | objects], [.[] | booleans], [.[] | numbers], [.[] | strings], [.[] | nulls], [.[] | values], [.[] | scalars], [.[] | iterables]]',
    '[[[]],[{}],[true],[1],["a"],[null],[1,"a",[],{},true],[1,null,"a",true],[[],{}]]',
  ],
  ['[0,1,infinite] | [map(finites), map(normals)]', '[[0,1],[1]]'],
  [
    '{a:1,b:false} | [to_entries, with_entries(.key += "x"), map_values(not), map(.), del(.a), ("a" | in({a:1})), inside({a:1,b:false,c:2})]',
    '[[{"key":"a","value":1},{"key":"b","value":false}],{"ax":1,"bx":false},{"a":false,"b":true},[1,false],{"b":false},true,true]',
  ],
  ['[{name:"b",Value:2},{Key:"c"}] | from_entries', '{"b":2,"c":null}'],
  [
    '[1,2,3] | [del(.[] | select(. > 1)), (first = 9), (last |= . + 1), (first(.[]) = 0), ((.. | numbers) += 1)]',
    '[[1],[9,2,3],[1,2,4],[0,2,3],[2,3,4]]',
  ],
  [
    '{a:[1,[2,null]],b:{}} | [[paths], [leaf_paths], [paths(type == "number")], [tostream], flatten, flatten(1), [recurse], [path(recurse)]]',
    '[[["a"],["a",0],["a",1],["a",1,0],["a",1,1],["b"]],[["a",0],["a",1,0]],[["a",0],["a",1,0]],[[["a",0],1],[["a",1,0],2],[["a",1,1],null],[["a",1,1]],[["a",1]],[["b"],{}],[["b"]]],[1,2,null,{}],[1,[2,null],{}],[{"a":[1,[2,null]],"b":{}},[1,[2,null]],1,[2,null],2,null,{}],[[],["a"],["a",0],["a",1],["a",1,0],["a",1,1],["b"]]]',
  ],
  ['{a:[1,{b:2}]} | walk(if type == "number" then . + 1 else . end)', '{"a":[2,{"b":3}]}'],
  ['[1,null,"a",true] | join("-")', '"1--a-true"'],
  [
    '[[1],[2,3]] | [transpose, [combinations], ([0,1] | [combinations(2)])]',
    '[[[1,2],[null,3]],[[1,2],[1,3]],[[0,0],[0,1],[1,0],[1,1]]]',
  ],
  [
    '[[limit(2; 1,2,error)], [limit(-1; 1,2)], nth(1; 4,5,6), nth(5; 1,2), last(1,2), [first(empty)], isempty(empty), isempty(1), [range(3)]]',
    '[[1,2],[1,2],5,2,2,[],true,false,[0,1,2]]',
  ],
  [
    '1 | [[while(. < 9; . * 2)], until(. > 9; . * 2), [recurse(. * 2; . < 9)], [recurse(if . < 3 then . + 1 else empty end)], [limit(3; repeat(. * 2))]]',
    '[[1,2,4,8],16,[1,2,4,8],[1,2,3],[2,2,2]]',
  ],
  ['0 | until(. == 20000; . + 1)', '20000'],
  [
    '[(2 | IN(1,2)), IN(1,2; 3,4), ([{id:1},{id:"x"}] | INDEX(.id), INDEX(.[]; .id))]',
    '[true,false,{"1":{"id":1},"x":{"id":"x"}},{"1":{"id":1},"x":{"id":"x"}}]',
  ],
  [
    '"a,b, c" | [indices(","), index(","), rindex(","), index("z"), [splits(", *")], [splits("B"; "i")], split(", *"; null)]',
    '[[1,3],1,3,null,["a","b","c"],["a,",", c"],["a","b","c"]]',
  ],
  [
    '"abab" | [test("B"), test("B"; "i"), test(["B","i"]), match("b").offset, [match("b"; "g").offset], [scan("a")], [scan("(a)(b)")], capture("(?<x>a)(?<y>b)")]',
    '[false,true,true,1,[1,3],["a","a"],[["a","b"],["a","b"]],{"x":"a","y":"b"}]',
  ],
  [
    '"abab" | [sub("a"; "1","2"), sub("A"; "-"; "gi"), gsub("(?<x>a)"; .x + "1","2"), gsub("B"; ""; "i"), sub("z"; "y")]',
    '["1bab","2bab","-b-b","a1ba1b","2ba1b","a1b2b","2b2b","aa","abab"]',
  ],
  [
    '86400 | [todate, todateiso8601, (todate | fromdate, fromdateiso8601)]',
    '["1970-01-02T00:00:00Z","1970-01-02T00:00:00Z",86400,86400]',
  ],
  [
    '[try ([1] | flatten(-1)) catch ., try nth(-1; 1) catch ., try ([[1]] | join(",")) catch ., try ({} | sort) catch ., try (1 | map(.)) catch .]',
    '["flatten depth must not be negative","nth doesn\'t support negative indices","string (\\"\\") and array ([1]) cannot be added","object ({}) cannot be sorted, as it is not an array","Cannot iterate over number (1)"]',
  ],
  ['[(env | type), [inputs]]', '["object",[]]'],
])('%s', async (program, printed) => {
  const { stdout, stderr } = await simulation.command('node1', `jq -nc '${program}' < /dev/null`);
  expect(stdout + stderr).toBe(`${printed}\n`);
});
