-- server.lua NUMBER ADDRESS FOLDER HTTP-PORT PORT MEMBER,... master|replicas: performs GET /KEY and PUT /KEY/VALUE. The first member is
-- the master. The others are its replicas, which forward writes to it, and with 'master' also reads.
local number, address, folder, http, port, members, readers = unpack(arg)
local is_master, master = number == '1', members:match('[^,]+')
box.cfg({
  listen = address .. ':' .. port,
  memtx_dir = folder,
  wal_dir = folder,
  vinyl_dir = folder,
  memtx_memory = 32 * 1024 * 1024,
  wal_mode = 'fsync', -- by default, a power loss takes confirmed writes
  wal_max_size = 8 * 1024, -- but no automatic snapshots: one at the master may hang
  checkpoint_count = 10000, -- a restarted master would delete logs that a replica still needs
  replication = not is_master and master or nil,
  read_only = not is_master,
  replication_synchro_quorum = master == members and 1 or 2,
  replication_synchro_timeout = 1000,
})
if is_master then
  box.once('registers', function()
    box.schema.user.grant('guest', 'super')
    box.schema.space.create('registers', {is_sync = true}):create_index('key')
  end)
end

function read(key)
  local found = box.space.registers:get(key)
  return found and found[2]
end

function write(key, value)
  box.space.registers:replace({key, value})
end

function snapshot()
  while box.info.gc().checkpoint_is_in_progress do
    require('fiber').sleep(0.01)
  end
  return box.snapshot()
end

local connection = not is_master and require('net.box').connect(master, {reconnect_after = 0.1})

local function perform(request)
  local method, key, value = request:match('^(%u+) /(%d+)/?(%d*) ')
  if not method then
    error('keys and values must be integers')
  end
  local name = method == 'GET' and 'read' or 'write'
  if is_master or name == 'read' and readers == 'replicas' then
    return _G[name](tonumber(key), tonumber(value))
  end
  return connection:call(name, {tonumber(key), tonumber(value)})
end

require('socket').tcp_server(address, tonumber(http), function(client)
  local done, result = pcall(perform, client:read('\r\n\r\n'))
  local status, text = done and '200 OK' or '500 Error', done and require('json').encode(result) or tostring(result)
  client:write(('HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s'):format(status, #text, text))
end)
