kind: system
services:
  dav:
    command: radicale --config "" --hosts {client} --storage-filesystem-folder {data} --auth-type none --rights-type authenticated
set-up: [{http: "MKCALENDAR http://{dav}/me/days/", headers: &login {authorization: "Basic bWU6"}}]
write:
  http: PUT http://{dav}/me/days/{value}.ics
  headers: *login
  body: "BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VTODO\nUID:{value}\nEND:VTODO\nEND:VCALENDAR\n"
delete: {http: "DELETE http://{dav}/me/days/{value}.ics", headers: *login}
read: {http: "GET http://{dav}/me/days/", headers: *login}
