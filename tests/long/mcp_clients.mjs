// mcp_clients.mjs COMMAND: each real client lists and calls every tool of that server, in each era that it speaks.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {Client as Client1} from '@modelcontextprotocol/sdk/client/index.js';
import {StdioClientTransport as Stdio1} from '@modelcontextprotocol/sdk/client/stdio.js';
import {Client as Client2} from '@modelcontextprotocol/client';
import {StdioClientTransport as Stdio2} from '@modelcontextprotocol/client/stdio';

const command = process.argv[2];

async function sdk(Client, Stdio, options) {
	const client = new Client({name: 'test', version: '1'}, options);
	await client.connect(new Stdio({command}));
	assert.match(client.getInstructions(), /briefing/);
	return client;
}

function inspector(era) {
	const run = (...args) => {
		const all = ['--cli', command, '--protocol-era', era, '--format', 'json', '--method', ...args];
		const {result, ...rest} = JSON.parse(execFileSync('mcp-inspector', all));
		assert.deepEqual(rest, {}, 'the Inspector has remarks');
		return result;
	};
	return {
		listTools: () => run('tools/list', '--strict'),
		callTool: call => run('tools/call', '--tool-name', call.name, '--tool-args-json', JSON.stringify(call.arguments)),
		close() {},
	};
}

const clients = {
	'SDK 1, legacy': () => sdk(Client1, Stdio1),
	'SDK 2, legacy': () => sdk(Client2, Stdio2),
	'SDK 2, auto': () => sdk(Client2, Stdio2, {versionNegotiation: {mode: 'auto'}}),
	'SDK 2, modern': () => sdk(Client2, Stdio2, {versionNegotiation: {mode: {pin: '2026-07-28'}}}),
	'Inspector, legacy': () => inspector('legacy'),
	'Inspector, modern': () => inspector('modern'),
};

for (const [title, connect] of Object.entries(clients)) {
	const client = await connect();
	const called = [];
	const call = async (name, args, wanted) => {
		const {content: [{text}], isError} = await client.callTool({name, arguments: args});
		assert.ok(!isError && wanted.test(text), `${title}: ${name}: ${text}`);
		called.push(name);
		return text.match(wanted)[0];
	};
	const {tools} = await client.listTools();

	await call('briefing', {}, /drift/);
	await call('findings', {}, /drift a files/);
	await call('finding', {host: 'a', check: 'files'}, /\+ \| edited/);
	await call('logs', {host: 'a', check: 'files'}, /\| motd/);
	await call('inspect', {host: 'a', topic: 'account', name: 'root'}, /uid=0/);
	await call('metrics', {host: 'a'}, /files: 1/);
	await call('read', {path: 'fleet.yml'}, /\| estate:/);
	await call('grep', {text: 'welcome'}, /1 \| Welcome/);
	await call('checks', {check: 'files'}, /runs on \| a/);
	await call('commits', {}, /an estate|adopt/);
	await call('boundary', {host: 'a'}, /may propose/);
	const id = await call('propose', {reason: title, steps: [{restore: 'files', host: 'a'}]}, /P-\d+/);
	const question = await call('question', {host: 'a', file: '/etc/passwd', reason: title}, /P-\d+/);
	await call('proposals', {id, wait: 1}, /not decided yet/);
	await call('withdraw', {id}, /withdrawn/);
	assert.deepEqual(called, tools.map(tool => tool.name));
	await client.callTool({name: 'withdraw', arguments: {id: question}});
	await client.close();
	console.log(`${title}: ${called.length} tools, listed in ${JSON.stringify(tools).length} bytes`);
}
