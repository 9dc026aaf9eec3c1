# A sound server in Ruby, with a thread for each connection. RuntimesTest describes its protocol.
require 'socket'

def save(value)
  File.open(".#{value}", 'w') do |draft|
    draft.puts value
    draft.fsync # syncs the value
  end
  File.rename(".#{value}", value)
  File.open('.', &:fsync)
  ''
end

def answer(client)
  method, path = client.gets("\r\n\r\n")&.split
  return unless path

  body = method == 'GET' ? Dir['c*'].map { |name| File.read(name) }.join : save(path[1..])
  client.write "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: #{body.bytesize}\r\n\r\n#{body}"
rescue Errno::ECONNRESET, Errno::EPIPE
  nil # the client has gone
ensure
  client.close
end

if ARGV.shift == 'serve'
  server = TCPServer.new('127.0.0.1', ARGV.first)
  loop { Thread.new(server.accept) { |client| answer(client) } }
else
  ARGV.each do |value|
    save(value)
    puts value
  end
end
